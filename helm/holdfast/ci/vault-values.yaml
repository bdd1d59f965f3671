# An encrypted store whose pods sign in to Vault with Kubernetes auth.
store: cassandra
cassandra: {contactPoints: [demo-dc1-service], datacenter: dc1}
center: {secretName: holdfast-center}
encryption:
  vault: {url: "https://vault.example.com:8200", key: holdfast, role: holdfast}
settings:
  encryption: {check_interval: 5m}
edges: {enabled: true, secretName: holdfast-edge}
