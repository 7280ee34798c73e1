# Wait longer than your longest pause, and
# longer than your start-up takes.
livenessProbe:
  httpGet:
    path: /alive # calls no other service
    port: 8080
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6 # about one minute
readinessProbe:
  httpGet:
    path: /ready # can this server do its work?
    port: 8080
  periodSeconds: 2
  failureThreshold: 3 # about six seconds
