# One of three sites. The other two releases differ only in site.name.
store: cassandra
cassandra:
  contactPoints: [cassandra.east.example.com, cassandra.north.example.com, cassandra.west.example.com]
  datacenter: dc1
  replication: "dc1:3"
center: {secretName: holdfast-center}
site:
  name: east
  peers:
    east: holdfast-east-peers.chat.svc.east.example.com
    north: holdfast-north-peers.chat.svc.north.example.com
    west: holdfast-west-peers.chat.svc.west.example.com
  cidrs: [10.1.0.0/16, 10.2.0.0/16, 10.3.0.0/16]
  roundTrip: 20ms
  caSecretName: holdfast-peer-ca
edges: {enabled: true, secretName: holdfast-edge}
monitoring:
  serviceMonitor: {enabled: true}
