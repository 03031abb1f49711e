# Build the image from the Dockerfile, and push it to a registry that your cluster reaches.
image:
  repository: stormglass
  # By default the chart's appVersion.
  tag: ''
  pullPolicy: IfNotPresent
  pullSecrets: []

# A Secret of yours with the keys ENGINE and STORMGLASS_TOKEN, and optionally SECRETS_KEY.
existingSecret: stormglass
# With `engine.url` and `token` the chart makes that Secret itself.
engine:
  # postgres://user:password@host:port,host:port/database
  url: ''
  # A Secret with the key ca.crt, which the URL can name as sslrootcert=/etc/stormglass/ca.crt.
  caSecret: ''
token: ''
secretsKey: ''

# The number of machines without autoscaling.
replicas: 3

# Follows the number of machines that the cluster wants.
autoscaling:
  # none, keda (asks the API) or hpa (needs an adapter that offers stormglass_machines_wanted).
  kind: none
  min: 2
  max: 8

# The labels of these machines, for functions that need them, such as [gpu].
machineLabels: []

# Further settings of each machine, such as WORKERS or OTEL_EXPORTER_OTLP_ENDPOINT.
env: {}

service:
  type: ClusterIP

# Studio and API get one host name, HTTP endpoints another, so that they never share an origin.
ingress:
  enabled: false
  className: ''
  annotations: {}
  host: ''
  endpointsHost: ''
  # A Secret with a certificate for both names.
  tlsSecret: ''

# Both need the Prometheus Operator.
monitoring:
  podMonitor: false
  alerts: false
  # The labels by which your Prometheus selects them.
  labels: {}

resources:
  requests:
    cpu: '1'
    memory: 2Gi

# Scratch space: the controller's copy of the history (HISTORY_MB), and installed packages.
scratchSize: 4Gi

# RuntimeDefault forbids user namespaces, so workers run without their jail. Unconfined allows it.
seccompProfile:
  type: RuntimeDefault

podAnnotations: {}
nodeSelector: {}
tolerations: []
