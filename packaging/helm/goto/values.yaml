# See docs/run/kubernetes.md for examples.

# No image has been published yet. Build it from packaging/Dockerfile, and push it to your own registry.
image:
  repository: goto
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The public URL that short links start with. It can have a base path, as in https://example.com/s.
host: http://localhost:3000

# The IP addresses or ranges of the ingress controller or load balancer, such as [10.244.0.0/16].
trustProxy: []

# The number of servers. More than one requires cassandra.hosts.
replicas: 1

# For a second datacenter: serves redirects only, without the API and the dashboard. Requires cassandra.hosts. Such a
# release needs no admin secret, and does not run "goto cluster init".
redirectOnly: false

# Each secret in this file is either a value, or a key of an existing Secret in the release's namespace.
# Generate the admin secret with "goto secrets new". A single server can also generate its own.
adminSecret:
  value: ""
  existingSecret: ""
  key: admin-secret

# The client secret for single sign-on. Put oidc-issuer and oidc-client-id under "settings".
oidcClientSecret:
  value: ""
  existingSecret: ""
  key: oidc-client-secret

# Continuous backup of a single server. A pod with an empty volume restores the replica and takes it over, so never give
# two releases the same URL.
replica:
  # s3://bucket/prefix, or a directory in extraVolumeMounts.
  url: ""
  # The URL of the service, unless it is Amazon S3.
  endpoint: ""
  # For how many days the state from the start of each day is kept.
  days: 14
  # An existing Secret whose keys become variables: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION.
  credentialsSecret: ""
  # A file from age-keygen. Keep a copy outside Kubernetes, because a restore needs it.
  encryptionKey:
    value: ""
    existingSecret: ""
    key: replica-key
  # Added to startupTimeoutSeconds, because an interrupted restore starts over.
  restoreTimeoutSeconds: 3600

# Gives the servers a role for the replica. Name an existing ServiceAccount, or set annotations to create one:
#   eks.amazonaws.com/role-arn: arn:aws:iam::ACCOUNT:role/goto
serviceAccount:
  name: ""
  annotations: {}

cassandra:
  # The nodes to contact first, as host or host:port. If the list is empty, a single server stores links on its volume.
  hosts: []
  keyspace: goto
  # Defaults to the datacenter of the hosts.
  datacenter: ""
  # The request timeout, such as 5s. Defaults to Goto's own.
  timeout: ""
  user: ""
  password:
    value: ""
    existingSecret: ""
    key: password
  tls: false
  # A JKS or PKCS #12 file that replaces Java's trusted certificates. The value is the file in Base64.
  trustStore:
    value: ""
    existingSecret: ""
    key: truststore
    # Needed for PKCS #12 only. It appears in the pod's environment, so the file must not contain private keys.
    password: ""
  # Runs "goto cluster init" before an installation or upgrade.
  init:
    enabled: true
    # Creates the keyspace even on nodes with "commitlog_sync: periodic", which can lose acknowledged links.
    acceptPeriodicSync: false

# Other settings from docs/reference/settings.md, by flag name. Quote "on", "off", "true" and "false".
#   click-days: 90
#   outbound: "true"
settings: {}

# The Java heap in MiB. 0 keeps Goto's default, which is 128 for a single server and 512 in a cluster.
heapMiB: 0

# The memory limit defaults to the memory request, or else to the heap plus 512Mi.
resources:
  requests:
    cpu: 250m

# Each server has its own volume. In a cluster, it holds the clicks that the server has not yet sent to Cassandra.
# Kubernetes does not allow changing these values after the installation.
persistence:
  size: 10Gi
  # Defaults to the default storage class. Use block storage, because network file systems are untested.
  storageClass: ""

service:
  type: ClusterIP
  port: 80
  annotations: {}

ingress:
  enabled: false
  className: ""
  # By default, ingress-nginx rejects imports above 1 MB and destinations above 4 KB. These annotations allow them:
  #   nginx.ingress.kubernetes.io/proxy-body-size: "0"
  #   nginx.ingress.kubernetes.io/proxy-buffer-size: 16k
  #   nginx.ingress.kubernetes.io/proxy-busy-buffers-size: 32k
  annotations: {}
  # Your custom domains. The host name from "host" is always included.
  extraHosts: []
  # The Secret with a certificate for all of these hosts.
  tlsSecret: ""

# Requires the Prometheus Operator.
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}

# Applies only to several servers.
podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

# How long a server may take to start before Kubernetes restarts it.
startupTimeoutSeconds: 600

# These two values meet the "restricted" Pod Security Standard.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # Otherwise, every start would make Goto's private files accessible to the group.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

nodeSelector: {}
tolerations: []

# The remaining values apply to the servers, but not to the job that runs "goto cluster init".
# By default, several servers prefer different Kubernetes nodes.
affinity: {}
podAnnotations: {}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
