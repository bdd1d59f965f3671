# Three nodes on the Cassandra of cassandra-datacenter.yaml. docs/runbook/kubernetes.md creates the Secrets.
# Put your own values, such as the image and the routes, into a second file.
image: {useGlobalRegistry: true}

store: cassandra
cassandra:
  contactPoints: [cassandra-dc1-service]
  datacenter: dc1
  # A role for one keyspace, not the superuser.
  secretName: holdfast-cassandra
  # Pod addresses change, so the servers' certificate cannot name them. Their CA signs for nothing else.
  tls: {secretName: cassandra-client-tls, clientCertificate: true, verifyHost: false}

center: {secretName: holdfast-center}
secrets: {secretName: holdfast-secrets}

nodes:
  requireQuorum: true
  resources:
    requests: {cpu: "1", memory: 1Gi}
    limits: {memory: 2Gi}

search: {persistence: {enabled: true, size: 50Gi}}
settings:
  search: {voters_only: true}

# Without a schedule, a drill runs only when you start it.
drill: {enabled: true, secretName: holdfast-drill}
canary: {enabled: true}
