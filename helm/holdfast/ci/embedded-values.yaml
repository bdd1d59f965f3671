# One node with a custom contact center configuration, behind an Ingress.
center: {secretName: holdfast-center}
nodes:
  persistence: {size: 20Gi, storageClass: fast}
ingress:
  enabled: true
  className: nginx
  public: {host: chat.example.com, tls: chat-tls}
  staff: {host: desk.example.com}
tests: {agentsSecretName: holdfast-agents, service: sales}
