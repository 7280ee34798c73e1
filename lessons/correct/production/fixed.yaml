groups:
- name: parcels
  rules:
  - alert: ParcelsMissing
    expr: missing_parcels > 0
  - alert: ParcelCheckStopped
    # The check runs once per day, and exports
    # the Unix time of its last success.
    expr: |
      absent(last_check_seconds) or
      time() - last_check_seconds > 26 * 3600
    for: 10m
