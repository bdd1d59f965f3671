# Every value of the chart. Without any change: one node on the embedded store, with a contact center to try.
# The README explains them as a table; values.schema.json refuses what is not here.

# Name of the objects; without it the release's name, with "holdfast" in it.
fullnameOverride: ""
# The domain of the Kubernetes cluster, in which nodes find each other by name.
clusterDomain: cluster.local

image:
  repository: holdfast
  # Without it the chart's appVersion.
  tag: ""
  # Wins over the tag, for example sha256:...
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# Where conversations are kept: "embedded", in the volume of one node; or "cassandra", in an Apache Cassandra of yours,
# which every cluster of nodes needs. One does not become the other: conversations are not moved.
store: embedded

cassandra:
  # Servers to ask first, host or host:port. Of cass-operator: <cluster>-<datacenter>-service.
  contactPoints: []
  # As `nodetool status` shows it.
  datacenter: ""
  keyspace: holdfast
  # Replicas of the keyspace, looked at when it has to be made, for example "dc1:3".
  replication: ""
  # Secret with `username` and `password`, the shape that cass-operator makes.
  secretName: ""
  tls:
    # Secret with `ca.crt`; TLS is on when it is set.
    secretName: ""
    # Show the Secret's `tls.crt` and `tls.key` to the servers.
    clientCertificate: false
    # Whether a server's certificate must name the address that was connected to.
    verifyHost: true

# The Job that makes and upgrades the tables.
schema:
  enabled: true
  # Before anything else of an install or upgrade; false where Cassandra comes with this release.
  hook: true
  # Another Secret than Cassandra's above: a role that may change tables.
  secretName: ""
  # Seconds after which the Job is given up.
  deadline: 600

# The contact center to begin with: units, services, queues, agents. Looked at only while the store has none; later
# changes go through `holdfast apply`.
center:
  # Secret with the key `center.toml`.
  secretName: ""
  # The demo, whose passwords everybody knows. null: on the embedded store, if no Secret is named.
  demo: null

# Files that people send each other. By themselves they lie beside the embedded store, and on Cassandra in the store itself, up to 10 MiB each.
# For more: `settings.files.url`, for example "s3://chat-files", and here the key of the bucket.
files:
  # Secret with the key `key`: two words, the name of the bucket's key and its secret.
  secretName: ""

# Other settings of the process, by the names of docs/reference/settings.md.
settings:
  create:
    # Behind a proxy all customers have one address: limit there, or name the proxies in `listen.proxies` and limit here.
    per_address: 0

# How a pod ends, in seconds. Kubernetes waits for ten seconds more than the deadline.
stop:
  # From "not ready" to closed listeners: long enough for your load balancer to notice.
  notice: 5
  # Until then every conversation is with another node.
  deadline: 60

# The nodes: they own conversations, and some of them vote on who owns what.
nodes:
  # null: 1 on the embedded store, 3 on Cassandra.
  replicas: null
  # How many vote: 1, 3 or 5. The first pods do; others only in the place of one that is lost.
  votes: 3
  # Take the pod of a node that the others have deposed, or of an edge that nobody hears, out of the Services at once: Kubernetes leaves a
  # machine that hangs or is cut off there for the better part of a minute. Nodes get a ServiceAccount that may change the status of pods here, and nothing else.
  dropDeposed: true
  persistence:
    # Without volumes: the embedded store forgets everything when its pod goes.
    enabled: true
    size: 8Gi
    # "": the cluster's default class.
    storageClass: ""
  resources:
    requests: {cpu: 250m, memory: 256Mi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  podAnnotations: {}

# More nodes that own conversations and have no vote: this pool may grow and shrink with the load. On Cassandra only.
learners:
  enabled: false
  replicas: 2
  autoscaling:
    enabled: false
    min: 2
    max: 10
    # Percent of the requested CPU.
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
  podAnnotations: {}

# Edges: the public door alone, without store, shard or vote. On Cassandra only, and with TLS between nodes.
edges:
  enabled: false
  replicas: 2
  # Secret with the key `secret`, at least 32 characters: what edges and nodes prove to each other.
  secretName: ""
  # Whether the public Service leads to edges, as soon as there are any. false: to nodes, while you try edges out.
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
  podAnnotations: {}

# The doors, each a Service of its own. `type` is ClusterIP, NodePort or LoadBalancer.
services:
  # Customers, port 7080.
  public: {type: ClusterIP, annotations: {}}
  # Agents and supervisors, port 7081.
  staff: {type: ClusterIP, annotations: {}}
  # Operators, port 7082.
  ops: {type: ClusterIP, annotations: {}}

tls:
  # Between nodes, both sides with certificates; looked at on Cassandra.
  peer:
    # "certManager", "secret" or "none".
    from: certManager
    # For "secret": a Secret with ca.crt, tls.crt and tls.key; the README says for which name.
    secretName: ""
    # The same for edges, good for clients alone.
    edgeSecretName: ""
  # Who signs the certificates of doors that have `names`: {name, kind, group} of cert-manager.
  issuerRef: {}
  # TLS of a door is on when it has a Secret (tls.crt, tls.key), or names to have a certificate made for.
  public: {secretName: "", names: []}
  staff: {secretName: "", names: []}
  ops: {secretName: "", names: []}

# Gateway API: an HTTPRoute for each door that has hostnames.
gateway:
  enabled: false
  # The Gateways, for example [{name: web, namespace: gateways}].
  parentRefs: []
  annotations: {}
  public: {hostnames: []}
  staff: {hostnames: []}

# The same by an Ingress.
ingress:
  enabled: false
  className: ""
  annotations: {}
  # `tls` names the Secret of the host's certificate.
  public: {host: "", tls: ""}
  staff: {host: "", tls: ""}

# Who may connect. Nodes and edges of this release always may, to the peer port, and nobody else there.
networkPolicy:
  enabled: true
  # Lists of NetworkPolicy peers; an empty list is everybody.
  public: []
  staff: []
  # Pods of this Kubernetes cluster.
  ops: [{namespaceSelector: {}}]

# Objects for the Prometheus operator and for Grafana.
monitoring:
  serviceMonitor:
    enabled: false
    interval: 15s
    # What your Prometheus selects by, for example {release: prometheus}.
    labels: {}
  rules:
    enabled: false
    labels: {}
    # Names of alerts that you do not want.
    disabled: []
    # Where your people read docs/ of this repository: what stands before the runbook's path in each alert.
    runbooks: ""
  dashboards:
    enabled: false
    # What Grafana's sidecar selects by.
    labels: {grafana_dashboard: "1"}
    annotations: {}

# `helm test`: conversations through the Services, played by `holdfast load`.
tests:
  enabled: true
  # Secret with the key `agents`: a sign-in name and a password on each line. The demo has its own.
  agentsSecretName: ""
  # A service of your contact center that these agents serve, and a disposition that it knows.
  service: support
  disposition: resolved

# Failover drills: `holdfast drill` breaks something on purpose and measures what people notice. docs/runbook/drills.md tells how to begin.
drill:
  enabled: false
  # When, as cron knows it, for example "0 10 * * 2". "": when somebody starts one:
  # kubectl create job --from=cronjob/holdfast-drill drill-1
  schedule: ""
  scenarios: [kill, drain]
  rounds: 1
  # Secret with `key`, an admin's API key, and `password`, of the agents that `holdfast drill --canaries` asks for.
  secretName: ""

# More objects of yours, as maps or as text; values and templates may stand in them.
extraObjects: []
