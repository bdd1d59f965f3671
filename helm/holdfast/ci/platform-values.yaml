# A shared platform: assigned user ids, tainted machines, required labels, a mirror and no route timeouts.
store: cassandra
cassandra: {contactPoints: [demo-dc1-service], datacenter: dc1}
center: {secretName: holdfast-center}
image: {useGlobalRegistry: true}
global: {imageRegistry: mirror.example.com, imagePullSecrets: [mirror, {name: mirror}]}
commonLabels: {team: chat}
commonAnnotations: {example.com/owner: chat}
podLabels: {tier: internal}
podAnnotations: {example.com/logs: json}
nodeSelector: {workload: chat}
tolerations: [{key: chat, operator: Exists}]
priorityClassName: chat
topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway}]
podSecurityContext: {runAsUser: "", runAsGroup: "", fsGroup: ""}
containerSecurityContext: {runAsNonRoot: true}
learners: {enabled: true}
edges: {enabled: true, secretName: holdfast-edge}
drill: {enabled: true, secretName: holdfast-drill, most: 2000, operator: "Ops: chat", reports: {existingClaim: drills}}
backup:
  enabled: true
  secretName: holdfast-backup
  container: {image: example.com/medusa-client, resources: {requests: {cpu: 10m}, limits: {memory: 128Mi}}}
tests: {agentsSecretName: holdfast-agents}
services:
  staff: {type: LoadBalancer, loadBalancerClass: example.com/internal, loadBalancerSourceRanges: [10.0.0.0/8]}
gateway:
  enabled: true
  parentRefs: [{name: web}]
  timeouts: {}
  public: {hostnames: [chat.example.com]}
monitoring:
  serviceMonitor:
    enabled: true
    labels: {team: monitoring}
    scrapeTimeout: 5s
    relabelings: [{targetLabel: region, replacement: eu}]
    metricRelabelings: [{action: labeldrop, regex: endpoint}]
