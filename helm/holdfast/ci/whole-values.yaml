# Every pool and every optional feature, with all listeners routed by the Gateway API.
store: cassandra
cassandra:
  contactPoints: [demo-dc1-service.cassandra]
  datacenter: dc1
  replication: "dc1:3,dc2:3"
  secretName: demo-superuser
center: {secretName: holdfast-center}
files: {secretName: holdfast-files}
decisionLog: {secretName: holdfast-decisions}
encryption: {secretName: holdfast-encryption}
export: {secretName: holdfast-export}
admin: {console: read-only}
search: {persistence: {enabled: true, size: 20Gi}}
settings:
  search: {max_age: 730d}
  decision_log: {url: "s3://decisions/chat"}
  export: {url: "s3://analytics/chat", region: eu-central-1}
  store: {reserve: 1GiB, cassandra: {connections: 2}}
  listen: {public: {connections: 1000000}, staff: {connections: 2000}}
  create: {per_node: 4000000000}
  files: {url: "s3://chat-files", endpoint: "http://minio.data:9000", region: eu-central-1, scanner: "clamav.data:3310"}
  log: {level: "info,holdfast::shard=debug"}
  traces: {endpoint: "http://collector.monitoring:4318", ratio: 0.05}
nodes:
  nodeSelector: {disk: ssd}
  tolerations: [{key: chat, operator: Exists}]
  affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: chat, operator: Exists}]}]}}}
  priorityClassName: chat
  podAnnotations: {example.com/team: chat}
learners:
  enabled: true
  autoscaling: {enabled: true, max: 20}
  persistence: {enabled: true}
edges:
  enabled: true
  secretName: holdfast-edge
  autoscaling: {enabled: true}
tls:
  issuerRef: {name: letsencrypt, kind: ClusterIssuer}
  ops: {names: [ops.chat.example.com]}
gateway:
  enabled: true
  parentRefs: [{name: web, namespace: gateways}]
  public: {hostnames: [chat.example.com]}
  staff: {hostnames: [desk.example.com]}
networkPolicy:
  staff: [{ipBlock: {cidr: 10.0.0.0/8}}]
  ops: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
  egress:
    enabled: true
    nodes:
      - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: cassandra}}}]
        ports: [{port: 9042}]
      - ports: [{port: 443}, {port: 6443}, {port: 2775}]
monitoring:
  serviceMonitor: {enabled: true}
  rules:
    enabled: true
    disabled: [HoldfastWatchdog]
    overrides:
      HoldfastEmailWaiting: {threshold: 240, for: 1m}
      HoldfastDeliveryBacklog: {threshold: 120, for: 2m, labels: {severity: critical}}
  dashboards: {enabled: true, annotations: {grafana_folder: Chat}}
extraObjects:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: "{{ .Release.Name }}-notes"}
    data: {who: "{{ .Values.image.repository }}"}
  - |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: more-notes}
