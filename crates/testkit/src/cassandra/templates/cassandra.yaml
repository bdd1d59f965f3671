# Written by `cargo xtask cassandra up`. For development and tests: small, on loopback, without bootstrap.
cluster_name: holdfast-%FIRST%
# One preassigned token each, so that nodes can start at the same time without streaming.
num_tokens: 1
initial_token: %TOKEN%
auto_bootstrap: false
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
# The data centre is called datacenter1, the rack rack1.
endpoint_snitch: SimpleSnitch
listen_address: %ADDRESS%
rpc_address: %ADDRESS%
storage_port: 7000
native_transport_port: 9042
start_native_transport: true
# Every node is its own seed: a first start in parallel needs it.
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{seeds: "%SEEDS%"}]
hinted_handoff_enabled: %HINTS%
# Ten times the default frequency, because the tests detect pending hints by their files.
hints_flush_period: 1s
authenticator: %AUTHENTICATOR%
authorizer: AllowAllAuthorizer
%COMMITLOG%
# The largest mutation is half a segment.
commitlog_segment_size: 8MiB
tombstone_warn_threshold: %TOMBSTONES_WARN%
tombstone_failure_threshold: %TOMBSTONES_FAIL%
disk_failure_policy: die
commit_failure_policy: die
# Tests drop many tables; a snapshot of each would fill the disk.
auto_snapshot: false
%TLS%
