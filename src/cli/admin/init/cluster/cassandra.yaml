# Cassandra 5.0 for Holdfast. cassandra.service uses this file instead of /etc/cassandra/cassandra.yaml.
cluster_name: holdfast
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
num_tokens: 16
# The datacenter is dc1, as in the package's /etc/cassandra/cassandra-rackdc.properties.
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: %SELF%
rpc_address: %SELF%
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "%A%,%B%,%C%"

data_file_directories: [/var/lib/cassandra/data]
commitlog_directory: /var/lib/cassandra/commitlog
hints_directory: /var/lib/cassandra/hints
saved_caches_directory: /var/lib/cassandra/saved_caches

# A write is acknowledged only when it is on disk, so a power failure loses nothing.
commitlog_sync: group
commitlog_sync_group_window: 5ms
disk_failure_policy: die
commit_failure_policy: die
paxos_variant: v2

authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
# With the default of one replica, logins fail while the server that has the role is down.
default_keyspace_rf: 3
# By default, requests read these again every two seconds, and wait for a silent server. Now a change of a
# role takes effect within a minute.
auth_cache_warming_enabled: true
credentials_validity: 1h
credentials_update_interval: 30s
credentials_cache_active_update: true
permissions_validity: 1h
permissions_update_interval: 30s
permissions_cache_active_update: true
roles_validity: 1h
roles_update_interval: 30s
roles_cache_active_update: true

# Both ports accept only certificates of this cluster's CA. systemd provides the files.
server_encryption_options:
  internode_encryption: all
  optional: false
  require_client_auth: true
  ssl_context_factory:
    class_name: org.apache.cassandra.security.PEMBasedSslContextFactory
  keystore: /run/credentials/cassandra.service/server.pem
  truststore: /run/credentials/cassandra.service/ca.pem
client_encryption_options:
  enabled: true
  optional: false
  require_client_auth: true
  ssl_context_factory:
    class_name: org.apache.cassandra.security.PEMBasedSslContextFactory
  keystore: /run/credentials/cassandra.service/server.pem
  truststore: /run/credentials/cassandra.service/ca.pem
