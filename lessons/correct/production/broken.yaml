groups:
- name: parcels
  rules:
  - alert: ParcelsMissing
    expr: missing_parcels > 0
