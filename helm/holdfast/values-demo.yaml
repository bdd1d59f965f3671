# A highly available trial: three nodes and three Cassandra servers, with generated secrets.
#
#   helm install holdfast . -f values-demo.yaml --wait --timeout 10m
#   helm test holdfast
#
# Delete any one pod while you chat. Do not use this in production: nothing repairs or backs up Cassandra.
trial: {enabled: true}
store: cassandra
# Cassandra is part of this release, so a pre-install hook could not reach it.
schema: {hook: false, deadline: 1800}
center: {demo: true}
tls: {peer: {from: secret}}
nodes:
  persistence: {size: 1Gi}
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 512Mi}

# The limit allows for a laptop that runs all pods.
drill: {enabled: true, most: 5000}
canary: {enabled: true}
