# All values of the chart. The defaults install one node with the embedded store and the demo configuration.
# values.schema.json rejects unknown values.

# Base name of the objects. Default: the release name, plus "-holdfast" unless it contains "holdfast".
fullnameOverride: ""
# Replaces "holdfast" in that default and in the label app.kubernetes.io/name. It cannot change after installation.
nameOverride: ""
# DNS domain of the Kubernetes cluster.
clusterDomain: cluster.local

# Values that a parent chart shares. The chart also accepts `enabled`, for the parent's `condition`.
global:
  # Overrides image.registry, with image.useGlobalRegistry.
  imageRegistry: ""
  # Added to image.pullSecrets, as names or as {name: NAME}.
  imagePullSecrets: []

image:
  repository: holdfast
  registry: ""  # Replaces or adds the repository's host.
  # Apply global.imageRegistry. Set it in a new installation.
  useGlobalRegistry: false
  # Default: the chart's appVersion.
  tag: ""
  # Overrides the tag, for example sha256:...
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# Where conversations are stored: "embedded" (the volume of a single node) or "cassandra" (your Apache
# Cassandra, required for a cluster). Changing this value does not migrate data.
store: embedded

cassandra:
  # Initial servers, as host or host:port. With cass-operator: <cluster>-<datacenter>-service.
  contactPoints: []
  # As `nodetool status` shows it.
  datacenter: ""
  keyspace: holdfast
  # Replication of the keyspace, used only when it is created, for example "dc1:3".
  replication: ""
  # Secret with `username` and `password`, as cass-operator creates it.
  secretName: ""
  tls:
    # Secret with `ca.crt`. Setting it enables TLS.
    secretName: ""
    # Present the Secret's `tls.crt` and `tls.key` as a client certificate.
    clientCertificate: false
    # Whether a server's certificate must match its address.
    verifyHost: true

# A highly available trial; start from values-demo.yaml. The release runs three Cassandra servers, without
# repairs or backups, and generates its certificates and an admin's API key.
trial:
  enabled: false
  cassandra:
    image: docker.io/library/cassandra:5.0
    heap: 512M
    persistence: {size: 2Gi, storageClass: ""}
    resources:
      requests: {cpu: 250m, memory: 1Gi}
      limits: {memory: 2Gi}

# One cluster across three sites, with one release in each. See docs/runbook/sites.md.
site:
  # This release's site, which is also its Cassandra rack. All other values are the same in every site.
  name: ""
  # The cluster's name. Objects are named CLUSTER-SITE, so that node names are unique.
  cluster: holdfast
  # All three sites, each with the DNS name of its Service CLUSTER-SITE-peers as every site resolves it.
  peers: {}
  # The pod networks of all sites, which may reach the peer port.
  cidrs: []
  # The longest round-trip time between two sites, from 1ms to 100ms.
  roundTrip: ""
  # For tls.peer.from=certManager: a Secret with the shared CA's tls.crt and tls.key.
  caSecretName: ""

# The Job that creates and upgrades the tables.
schema:
  enabled: true
  # Run as a pre-install and pre-upgrade hook. Set to false if Cassandra is part of this release.
  hook: true
  # Secret of a role that may alter tables. Default: cassandra.secretName.
  secretName: ""
  # Timeout in seconds.
  deadline: 600

# The contact center configuration: units, services, queues, agents. A node applies a changed file when it
# starts, unless that would discard changes from the console or `holdfast apply`.
center:
  # Secret with the key `center.toml`.
  secretName: ""
  # Use the demo configuration. null: on the embedded store without secretName.
  demo: null
  # A Secret with the first `password` of the demo's agents. Default: a Job generates one, once.
  passwordSecretName: ""

# Secrets that center.toml references as "file:KEY": bot keys, webhook secrets, SMTP passwords and so on.
secrets:
  # A Secret that is mounted into every node as secrets.directory. Changes apply without a restart.
  secretName: ""

# The URL at which messaging providers and customers reach the public listener, such as
# https://chat.example.com. Channels and resume email need it; [messaging] in center.toml overrides it.
publicUrl: ""

admin:
  # What the console at /admin may do: edit, read-only (a pipeline runs `holdfast apply`), or "off".
  console: edit

# Uploaded files. By default they are stored next to the embedded store, or in Cassandra (up to 100 MiB each).
files:
  # For a bucket, set settings.files.url, such as "s3://chat-files". This is the Secret with the key `key`:
  # the access key id and the secret key, separated by a space. With an IAM role, use serviceAccount instead.
  secretName: ""
  # For a shared directory: a PersistentVolumeClaim that all nodes can mount (ReadWriteMany).
  existingClaim: ""

# Full-text search. Each of the nodes keeps a whole index, and learners forward searches to them.
search:
  enabled: true
  # A separate volume for the index, which is otherwise in the volume of nodes.persistence. Kubernetes does
  # not allow adding it to an existing StatefulSet; see the chart's README.
  persistence:
    enabled: false
    # Indexing pauses when less than 512 MiB (twice store.reserve) is free.
    size: 8Gi
    storageClass: ""

# The log of erasures, opt-outs and credential changes that a restore must not undo; see
# docs/runbook/backup.md. By default, the embedded store's log has its own volume, and each node of a cluster
# keeps a copy in the volume of nodes.persistence.
decisionLog:
  # The size of the embedded store's log volume, which has the storage class of nodes.persistence.
  size: 1Gi
  # For a bucket, set settings.decision_log.url, such as "s3://decisions/chat". This Secret is like files.secretName.
  secretName: ""
  # For a shared directory: a PersistentVolumeClaim that all nodes can mount (ReadWriteMany).
  existingClaim: ""

# Encryption at rest, with a key in a Secret or in Vault. Set it before the first installation, and keep a copy
# of the key: without it all data is lost. See docs/runbook/encryption.md.
encryption:
  # A Secret whose entry `key` has 32 random bytes in Base64.
  secretName: ""
  # The Transit engine of Vault or OpenBao. For a private CA, set caBundle.
  vault:
    url: ""
    # NAME or MOUNT/NAME.
    key: ""
    namespace: ""
    # The role of Vault's Kubernetes auth method: NAME or MOUNT/NAME. See the chart's README.
    role: ""
    # The audience that the role requires. Default: vault.
    audience: ""
    # Instead of a role: a Secret whose entry `token` has a token, which you must replace before it expires.
    secretName: ""
    # Instead of a role: a file to which something else, such as a CSI driver, writes a token.
    tokenFile: ""

# A CronJob that makes a Medusa backup consistent. See the chart's README.
backup:
  enabled: false
  schedule: "0 2 * * *"
  # The longest that a backup may take.
  timeoutMinutes: 120
  # Secret with an API key in `key`, whose role is maintenance or admin.
  secretName: ""
  # A container that backs up all Cassandra servers, and exits with 0 when that has succeeded.
  container: {}
  # That container's ServiceAccount and volumes.
  serviceAccountName: ""
  extraVolumes: []
  # With tls.ops: the https:// URL that its certificate names. Add a private CA to caBundle.
  opsUrl: ""

# Runs `holdfast store restore` as a Job, and no nodes. See the chart's README.
restore:
  enabled: false
  # The content of the file `started` from holdfast-backup. Not needed with Medusa.
  backupStarted: ""
  # The number of the pod whose copy of a cluster's decision log is read. Choose one that was up until the end.
  node: 0
  # Abandons all decisions since the backup.
  withoutLog: false
  # Use a log that is known to lack entries: the decisions that it lacks are undone.
  incompleteLog: false

# The nightly Parquet export of statistics, which is off until it has a location.
export:
  # For a bucket, set settings.export.url, such as "s3://analytics/chat". This Secret is like files.secretName.
  secretName: ""
  # For a shared directory: a PersistentVolumeClaim that all nodes can mount (ReadWriteMany).
  existingClaim: ""

# Additional CA certificates for outbound TLS: bots, webhooks, SMTP, identity providers and S3.
caBundle:
  # A ConfigMap whose keys hold PEM certificates. They are trusted in addition to the public roots.
  configMapName: ""

# Forward proxy for outbound HTTP and HTTPS. SMTP, Cassandra and peer traffic do not use it.
proxy:
  # For example http://proxy.example.com:3128. If it needs a password, set HTTPS_PROXY in extraEnv instead.
  url: ""
  # Further hosts, domains and networks to reach directly. Cluster-internal names are always excluded.
  noProxy: []

# The ServiceAccount of nodes and learners.
serviceAccount:
  # An existing ServiceAccount to use instead of the chart's own.
  name: ""
  # Annotations of the chart's own, for example {eks.amazonaws.com/role-arn: "arn:aws:iam::..."}.
  annotations: {}

# Added to the pods of nodes and learners, in Kubernetes syntax. Edges have their own.
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []

# Other process settings, named as in docs/reference/settings.md.
settings:
  create:
    # Behind a proxy all customers share one address. Apply a rate limit there, or list the trusted proxies in
    # `listen.proxies` and set a limit here.
    per_address: 0

# Graceful shutdown, in seconds. The termination grace period is the deadline plus ten seconds.
stop:
  # Delay between failing readiness and closing the listeners. Your load balancer must react within it.
  notice: 5
  # Time allowed for transferring all conversations to other nodes.
  deadline: 60

# Added to every object except extraObjects and the volume claims. The labels are also added to every pod.
commonLabels: {}
commonAnnotations: {}

# For every pod. The same values under nodes, learners, edges and jobs are merged into these two.
podLabels: {}
podAnnotations: {}
# For every pod. The same values under nodes, learners, edges and jobs replace these five, unless they are empty.
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
# Replaces the default spread over machines and zones. A constraint's labelSelector defaults to the pod's pool.
topologySpreadConstraints: []

# For every pod. Set a field to "" or null to remove it. On OpenShift, remove the three ids.
# Prefer "": Helm 4 ignores a null in the values.yaml of a parent chart.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
# Merged into every container's context: no privilege escalation, no capabilities, a read-only root file system.
containerSecurityContext: {}

# The secrets, schema, restore, drill, canary and test pods.
jobs:
  nodeSelector: {}
  # If empty both here and at the top level, nodes.tolerations applies.
  tolerations: []
  affinity: {}
  priorityClassName: ""
  topologySpreadConstraints: []
  podLabels: {}
  podAnnotations: {}

# Nodes own conversations. Some of them are Raft voters.
nodes:
  # null: 1 on the embedded store, 3 on Cassandra, 2 in a site.
  replicas: null
  # Number of voters: 1, 3 or 5. The first pods vote; another one does only to replace a lost voter.
  votes: 3
  # Rejects fewer replicas than a quorum of the votes. Set it under Argo CD, where the chart cannot see a
  # cluster shrink.
  requireQuorum: false
  # Remove the pod of an evicted node or a silent edge from the Services immediately. Kubernetes alone takes
  # almost a minute when a machine hangs or is cut off. Requires a Role that may patch pods/status.
  dropDeposed: true
  persistence:
    # Without a volume, the embedded store loses all data when its pod is deleted.
    enabled: true
    size: 8Gi
    # "": the default storage class.
    storageClass: ""
  resources:
    requests: {cpu: 250m, memory: 256Mi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  topologySpreadConstraints: []
  podLabels: {}
  podAnnotations: {}

# Additional nodes that own conversations but do not vote, so they can be autoscaled. Requires Cassandra.
learners:
  enabled: false
  replicas: 2
  autoscaling:
    enabled: false
    min: 2
    max: 10
    # Target utilization, in percent of the requested CPU.
    cpu: 60
  persistence:
    enabled: false
    size: 1Gi
    storageClass: ""
  resources:
    requests: {cpu: 250m, memory: 256Mi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  topologySpreadConstraints: []
  podLabels: {}
  podAnnotations: {}

# Edges run only the public listener, without store, shards or vote. Requires Cassandra and peer certificates.
edges:
  enabled: false
  replicas: 2
  # Secret with the key `secret`, at least 32 characters, with which edges and nodes authenticate each other.
  secretName: ""
  # Whether the public Service selects the edges. false keeps customers on the nodes while you test edges.
  takeCustomers: true
  autoscaling:
    enabled: false
    min: 2
    max: 10
    cpu: 60
  resources:
    requests: {cpu: 250m, memory: 256Mi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  topologySpreadConstraints: []
  podLabels: {}
  podAnnotations: {}
  extraEnv: []
  extraEnvFrom: []
  extraVolumes: []
  extraVolumeMounts: []

# One Service per listener. Each has these values:
#   type                    ClusterIP, NodePort or LoadBalancer
#   sessionAffinity         None or ClientIP. CometD long polling must keep reaching the same pod.
#   externalTrafficPolicy   Cluster or Local, for NodePort and LoadBalancer. Local preserves client addresses.
#   labels, annotations     Added to the Service
# The type LoadBalancer also accepts loadBalancerClass, and loadBalancerSourceRanges (a list of CIDRs).
services:
  # Customers, port 7080.
  public: {type: ClusterIP, annotations: {}, sessionAffinity: "", externalTrafficPolicy: ""}
  # Agents and supervisors, port 7081.
  staff: {type: ClusterIP, annotations: {}, sessionAffinity: "", externalTrafficPolicy: ""}
  # Operators, port 7082.
  ops: {type: ClusterIP, annotations: {}, sessionAffinity: "", externalTrafficPolicy: ""}

tls:
  # Mutual TLS between nodes. Used only with Cassandra.
  peer:
    # Where certificates come from: "certManager", "secret", or "none" to derive the key from the cluster's secret.
    from: certManager
    # For "secret": a Secret with ca.crt, tls.crt and tls.key. The README gives the required name. A trial
    # generates one.
    secretName: ""
    # The same for edges, with a certificate for client authentication only.
    edgeSecretName: ""
  # The cert-manager issuer for listeners that have `names`: {name, kind, group}.
  issuerRef: {}
  # A listener uses TLS if it has a Secret (tls.crt, tls.key), or names for which to issue a certificate.
  public: {secretName: "", names: []}
  staff: {secretName: "", names: []}
  ops: {secretName: "", names: []}

# Gateway API: one HTTPRoute for each listener that has hostnames.
gateway:
  enabled: false
  # The Gateways, for example [{name: web, namespace: gateways}].
  parentRefs: []
  # The routes' timeouts. Unless this is set, requests have no limit, as event streams require. {} omits the
  # field, for a controller that rejects it, such as GKE's.
  # timeouts: {request: 0s}
  annotations: {}
  public: {hostnames: []}
  staff: {hostnames: []}

# One Ingress for each listener that has a host.
ingress:
  enabled: false
  className: ""
  # Largest request body that ingress-nginx forwards; its own default of 1m blocks most uploads. It must be
  # above every service's `files.largest`. "" sets no annotation.
  maxBodySize: 100m
  annotations: {}
  # `tls` is the name of the Secret with the host's certificate.
  public: {host: "", tls: ""}
  staff: {host: "", tls: ""}

# Who may connect. Only the nodes and edges of this release, and site.cidrs, can reach the peer port.
networkPolicy:
  enabled: true
  # Lists of NetworkPolicy peers. An empty list allows all sources.
  public: []
  staff: []
  # All pods of this Kubernetes cluster.
  ops: [{namespaceSelector: {}}]
  # Outbound connections are not restricted unless this is enabled. DNS and the peer port are then allowed, and
  # everything else needs a NetworkPolicy egress rule here. The chart's README lists the destinations.
  egress:
    enabled: false
    # For nodes and learners.
    nodes: []
    edges: []

# Objects for the Prometheus operator and for Grafana.
monitoring:
  # The name of your kube-prometheus-stack release. It enables all three parts below, and adds the label
  # `release`, without which that Prometheus ignores them.
  prometheusRelease: ""
  serviceMonitor:
    enabled: false
    interval: 15s
    # "": the default of Prometheus.
    scrapeTimeout: ""
    # In the operator's syntax. The rules need the labels namespace, job and instance.
    relabelings: []
    metricRelabelings: []
    # Labels that your Prometheus selects, for example {release: prometheus}.
    labels: {}
  rules:
    enabled: false
    labels: {}
    # Names of alerts to omit.
    disabled: []
    # Changes to alerts, by name: `threshold`, `for` and `labels`. The chart's README lists the thresholds.
    # For example {HoldfastDeliveryBacklog: {threshold: 120, for: 2m, labels: {severity: critical}}}.
    overrides: {}
    # URL prefix for the runbook path in each alert: where you host the docs/ folder of this repository.
    runbooks: ""
  dashboards:
    enabled: false
    # Labels that Grafana's sidecar selects.
    labels: {grafana_dashboard: "1"}
    annotations: {}

# `helm test` runs conversations through the Services with `holdfast load`. In a trial, it also kills a node.
tests:
  enabled: true
  # Secret with the key `agents`: one sign-in name and password per line. Not needed with a generated password.
  agentsSecretName: ""
  # A service that these agents serve, and one of its dispositions.
  service: support
  disposition: resolved

# Failover drills: `holdfast drill` injects a fault and measures its effect. See docs/runbook/drills.md.
drill:
  enabled: false
  # A cron schedule, for example "0 10 * * 2". With "", start a drill manually:
  # kubectl create job --from=cronjob/holdfast-drill drill-1
  schedule: ""
  scenarios: [kill, drain]
  rounds: 1
  # Your objective (`--most`): the pause limit, in milliseconds above the baseline. null: each scenario's own.
  most: null
  # Who is responsible for the drills, for their reports.
  operator: ""
  reports:
    # A PersistentVolumeClaim that keeps each run's report and history. Without it, only the log remains.
    existingClaim: ""
    # Older runs are deleted.
    keep: 52
  # Secret with an admin's API key in `key`; a trial generates one. With a `password`, the drill signs in as
  # the agents from `holdfast drill --canaries`, instead of adding its own.
  secretName: ""

# A pod that keeps holding conversations through publicUrl, or else the public Service, and exports the
# results as metrics. It needs drill.secretName.
canary:
  enabled: false

# Additional objects, as maps or strings. They are rendered as templates.
extraObjects: []
