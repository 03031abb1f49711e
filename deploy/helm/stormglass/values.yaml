# Build the image from the Dockerfile, and push it to a registry that your cluster reaches.
image:
  repository: stormglass
  # In quotes. By default the chart's appVersion.
  tag: ''
  pullPolicy: IfNotPresent
  pullSecrets: []

# A Secret of yours with the keys ENGINE and STORMGLASS_TOKEN, and optionally SECRETS_KEY.
existingSecret: stormglass
# With `engine.url` and `token` the chart makes that Secret itself.
engine:
  # postgres://user:password@host:port,host:port/database?sslmode=verify-full&sslrootcert=/etc/stormglass/ca.crt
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
  # Kubernetes before 1.35 ignores a change of up to a tenth, such as from 10 machines to 11. Set this to true
  # if your 1.33 or 1.34 has the feature gate HPAConfigurableTolerance.
  hasTolerance: false

# The labels of these machines, for functions that need them, such as [gpu].
machineLabels: []

# Further settings of each machine, such as WORKERS, TRUSTED_PROXIES or OTEL_EXPORTER_OTLP_ENDPOINT.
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

# The same for the Gateway API: one HTTPRoute for each of the two host names.
httpRoute:
  enabled: false
  # The Gateways to attach to, such as [{ name: public, namespace: gateways }].
  parentRefs: []
  annotations: {}
  host: ''
  endpointsHost: ''
  # The scheme under which callers reach the Gateway, for the addresses of endpoints.
  scheme: https
  # 0s lets runs, streams and uploads take their time. Leave it empty for a Gateway without timeouts.
  timeout: 0s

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

# Scratch space: the controller's copy of the history (HISTORY_MB), installed packages, and the files of functions.
# The kubelet evicts a pod that passes this size, such as 8Gi, and the machine cannot see it. So there is none by default.
scratchSize: ''

# With `required`, a machine does not start without the jail for its workers. The jail needs the next two values.
# Python functions are refused without it.
jail: optional
# RuntimeDefault forbids user namespaces. Copy deploy/seccomp.json to /var/lib/kubelet/seccomp/stormglass.json on
# each node, and set { type: Localhost, localhostProfile: stormglass.json }.
seccompProfile:
  type: RuntimeDefault
# Where nodes have AppArmor, its default profile forbids the jail's mounts. Set { type: Unconfined }, or a profile
# of your own (Kubernetes 1.30).
appArmorProfile: {}
# With `hostUsers: false` and `procMount: Unmasked`, the jail also hides the list of the pod's processes
# (Kubernetes 1.33).
hostUsers: true
procMount: Default

podAnnotations: {}
nodeSelector: {}
tolerations: []
