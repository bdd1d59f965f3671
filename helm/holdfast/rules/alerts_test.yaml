# Each alert fires for the cluster `bad`, and for no other, and no other alert does.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: nothing is scraped
    interval: 1m
    input_series:
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="HoldfastAbsent", severity="critical"}', value: 1}
  - name: nothing is wrong
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 10m
        exp_samples: []
  - name: a cluster in which nobody leads, and one on the embedded store, which has no leader
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_raft_leads{job="bad"}', values: 0+0x60}
      - {series: 'holdfast_raft_term{job="bad"}', values: 3+0x60}
      - {series: 'holdfast_raft_leads{job="good"}', values: 0+0x60}
      - {series: 'holdfast_raft_term{job="good"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastNobodyLeads", severity="critical", job="bad"}', value: 1}
  - name: shards without owner, an edge beside them, and edges that are a job of their own
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_shards_owned{instance="1",job="bad"}', values: 128+0x60}
      - {series: 'holdfast_shards_owned{instance="2",job="bad"}', values: 127+0x60}
      - {series: 'holdfast_shards_owned{instance="e",job="bad"}', values: 0+0x60}
      - {series: 'holdfast_edge_nodes_heard{instance="e",job="bad"}', values: 2+0x60}
      - {series: 'holdfast_shards_owned{instance="1",job="good"}', values: 128+0x60}
      - {series: 'holdfast_shards_owned{instance="2",job="good"}', values: 128+0x60}
      - {series: 'holdfast_shards_owned{job="edges"}', values: 0+0x60}
      - {series: 'holdfast_edge_nodes_heard{job="edges"}', values: 2+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastShardsWithoutOwner", severity="critical", job="bad"}', value: 1}
  - name: a circuit that is open
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_cassandra_circuit_open{job="bad"}', values: 1+0x60}
      - {series: 'holdfast_cassandra_circuit_open{job="good"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastStoreAway", severity="critical", job="bad"}', value: 1}
  - name: a node that never reached Cassandra, and one on the embedded store
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_cassandra_connected{job="bad"}', values: 0+0x60}
      - {series: 'holdfast_cassandra_connect_failures_total{job="bad"}', values: 0+1x60}
      - {series: 'holdfast_cassandra_connected{job="good"}', values: 0+0x60}
      - {series: 'holdfast_cassandra_connect_failures_total{job="good"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastStoreAway", severity="critical", job="bad"}', value: 1}
  - name: a full disk
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_store_full{job="bad"}', values: 1+0x60}
      - {series: 'holdfast_store_full{job="good"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastStoreFull", severity="critical", job="bad"}', value: 1}
  - name: a queue from which nobody takes anybody, and a long one that moves
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_queue_waiting{queue="q",job="bad"}', values: 2+0x60}
      - {series: 'holdfast_queue_wait_seconds_count{queue="q",outcome="answered",job="bad"}', values: 7+0x60}
      - {series: 'holdfast_queue_waiting{queue="q",job="good"}', values: 90+0x60}
      - {series: 'holdfast_queue_wait_seconds_count{queue="q",outcome="answered",job="good"}', values: 7+1x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastQueueStuck", severity="warning", job="bad"}', value: 1}
  - name: a live customer is stuck behind messages; only messages wait, or agents are accepting them
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_queue_waiting{job="bad",queue="q"}', values: 6+0x60}
      - {series: 'holdfast_queue_messages{job="bad",queue="q"}', values: 5+0x60}
      - {series: 'holdfast_message_waits_total{job="bad",queue="q",outcome="answered"}', values: 0+0x60}
      - {series: 'holdfast_queue_waiting{job="night",queue="q"}', values: 5+0x60}
      - {series: 'holdfast_queue_messages{job="night",queue="q"}', values: 5+0x60}
      - {series: 'holdfast_message_waits_total{job="night",queue="q",outcome="answered"}', values: 0+0x60}
      - {series: 'holdfast_queue_waiting{job="morning",queue="q"}', values: 6+0x60}
      - {series: 'holdfast_queue_messages{job="morning",queue="q"}', values: 5+0x60}
      - {series: 'holdfast_message_waits_total{job="morning",queue="q",outcome="answered"}', values: 0+1x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastQueueStuck", severity="warning", job="bad"}', value: 1}
  - name: after overnight messages were answered, only live waits decide the service level
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_service_level_waits{job="bad",queue="q",result="in_time"}', values: 60+0x60}
      - {series: 'holdfast_service_level_waits{job="bad",queue="q",result="missed"}', values: 90+0x60}
      - {series: 'holdfast_service_level_target_percent{job="bad",queue="q"}', values: 80+0x60}
      - {series: 'holdfast_message_waits_total{job="bad",queue="q",outcome="answered"}', values: 0 30+0x60}
      - {series: 'holdfast_live_waits_total{job="bad",queue="q",result="in_time"}', values: 0+1x60}
      - {series: 'holdfast_live_waits_total{job="bad",queue="q",result="missed"}', values: 0+1x60}
      - {series: 'holdfast_service_level_waits{job="good",queue="q",result="in_time"}', values: 60+0x60}
      - {series: 'holdfast_service_level_waits{job="good",queue="q",result="missed"}', values: 90+0x60}
      - {series: 'holdfast_service_level_target_percent{job="good",queue="q"}', values: 80+0x60}
      - {series: 'holdfast_message_waits_total{job="good",queue="q",outcome="answered"}', values: 0 30+0x60}
      - {series: 'holdfast_live_waits_total{job="good",queue="q",result="in_time"}', values: 0+1x60}
      - {series: 'holdfast_live_waits_total{job="good",queue="q",result="missed"}', values: 0+0x60}
      - {series: 'holdfast_service_level_waits{job="few",queue="q",result="in_time"}', values: 60+0x60}
      - {series: 'holdfast_service_level_waits{job="few",queue="q",result="missed"}', values: 90+0x60}
      - {series: 'holdfast_service_level_target_percent{job="few",queue="q"}', values: 80+0x60}
      - {series: 'holdfast_message_waits_total{job="few",queue="q",outcome="answered"}', values: 0 30+0x60}
      - {series: 'holdfast_live_waits_total{job="few",queue="q",result="in_time"}', values: 0+0x60}
      - {series: 'holdfast_live_waits_total{job="few",queue="q",result="missed"}', values: 0 3+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastServiceLevelLow", severity="warning", job="bad"}', value: 1}
  - name: a process that is not ready
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_ready{job="bad"}', values: 0+0x60}
      - {series: 'holdfast_ready{job="good"}', values: 1+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastNotReady", severity="warning", job="bad"}', value: 1}
  - name: a voter that is down
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_raft_voters{state="down",job="bad"}', values: 1+0x60}
      - {series: 'holdfast_raft_voters{state="down",job="good"}', values: 0+0x60}
      - {series: 'holdfast_raft_voters{state="up",job="good"}', values: 3+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastVoterDown", severity="warning", job="bad"}', value: 1}
  - name: a term that grows each minute, and one election
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_raft_term{job="bad"}', values: 1+1x60}
      - {series: 'holdfast_raft_term{job="good"}', values: 1+0x20 2+0x40}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastElectionsRepeat", severity="warning", job="bad"}', value: 1}
  - name: a node that is deposed every quarter of an hour, and one that is restarted as often
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_lives_ended_total{instance="1",why="deposed",job="bad"}', values: 0+0x14 1+0x14 2+0x14 3+0x14 4+0x14}
      - {series: 'holdfast_lives_ended_total{instance="1",why="stopped",job="good"}', values: 0+0x14 1+0x14 2+0x14 3+0x14 4+0x14}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastNodeLostRepeatedly", severity="warning", job="bad"}', value: 1}
  - name: a node whose map stands still, and an edge, which has none
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_map_applied{instance="1",job="bad"}', values: 500+0x60}
      - {series: 'holdfast_map_applied{instance="2",job="bad"}', values: 200+0x60}
      - {series: 'holdfast_map_applied{instance="1",job="good"}', values: 500+0x60}
      - {series: 'holdfast_map_applied{instance="2",job="good"}', values: 490+0x60}
      - {series: 'holdfast_map_applied{instance="e",job="good"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastNodeBehind", severity="warning", job="bad"}', value: 1}
  - name: a node that stalls, and one that stalled once
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_stall_microseconds{job="bad"}', values: 300000+0x60}
      - {series: 'holdfast_stall_microseconds{job="good"}', values: 100+0x50 300000 100+0x9}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastNodeStalls", severity="warning", job="bad"}', value: 1}
  - name: nodes that refuse each other
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_links{state="turned_away",job="bad"}', values: 1+0x60}
      - {series: 'holdfast_links{state="turned_away",job="good"}', values: 0+0x60}
      - {series: 'holdfast_links{state="refused",job="good"}', values: 1+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastPeersTurnedAway", severity="warning", job="bad"}', value: 1}
  - name: an edge that asks for an agent, and customers who ask for what is not theirs
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_edge_denied_total{what="agent",job="bad"}', values: 0+0x50 1+0x10}
      - {series: 'holdfast_edge_denied_total{what="act",job="good"}', values: 0+5x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastEdgeAsksTooMuch", severity="warning", job="bad"}', value: 1}
  - name: a session that is quarantined
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_sessions_quarantined{job="bad"}', values: 1+0x60}
      - {series: 'holdfast_sessions_quarantined{job="good"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastSessionsQuarantined", severity="warning", job="bad"}', value: 1}
  - name: an error of the server, and errors of clients
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_requests_total{surface="public",outcome="failed",job="bad"}', values: 0+0x50 1+0x10}
      - {series: 'holdfast_requests_total{surface="public",outcome="refused",job="good"}', values: 0+90x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastRequestsFail", severity="warning", job="bad"}', value: 1}
  - name: a lasting overload, and a short surge
    interval: 15s
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_shed_total{reason="overload_new",job="bad"}', values: 0+0x8 100+100x80}
      - {series: 'holdfast_shed_total{reason="overload_new",job="good"}', values: 0+0x11 900+0x80}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="HoldfastOverloaded", severity="warning", job="bad"}', value: 1}
  - name: a flood, and a few who are too quick
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_shed_total{reason="creations",job="bad"}', values: 0+120x60}
      - {series: 'holdfast_shed_total{reason="creations",job="good"}', values: 0+30x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastTurnsAway", severity="warning", job="bad"}', value: 1}
  - name: one request in ten that fails, and one in a hundred
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_cassandra_requests_total{outcome="ok",job="bad"}', values: 0+90x60}
      - {series: 'holdfast_cassandra_requests_total{outcome="timeout",job="bad"}', values: 0+10x60}
      - {series: 'holdfast_cassandra_requests_total{outcome="ok",job="good"}', values: 0+99x60}
      - {series: 'holdfast_cassandra_requests_total{outcome="timeout",job="good"}', values: 0+1x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastStoreErrors", severity="warning", job="bad"}', value: 1}
  - name: a finding on which no node starts, and one to look at
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_store_assumption{code="ttl",job="bad"}', values: 2+0x60}
      - {series: 'holdfast_store_assumption{code="commitlog",job="good"}', values: 1+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastStoreAssumption", severity="warning", job="bad"}', value: 1}
  - name: a disk that loses a gigabyte a minute with 100 left, and one with 900 left
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_store_free_bytes{job="bad"}', values: 160e9-1e9x60}
      - {series: 'holdfast_store_free_bytes{job="good"}', values: 960e9-1e9x60}
      - {series: 'holdfast_store_free_bytes{job="cassandra"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastDiskFilling", severity="warning", job="bad"}', value: 1}
  - name: a scanner that does not answer, and files that are too large
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_files_total{result="scanner_away",job="bad"}', values: 0+1x60}
      - {series: 'holdfast_files_total{result="file_too_large",job="good"}', values: 0+1x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastFilesAway", severity="warning", job="bad"}', value: 1}
  - name: a process with most of its files open, and one of somebody else
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'process_open_fds{job="bad"}', values: 900+0x60}
      - {series: 'process_max_fds{job="bad"}', values: 1000+0x60}
      - {series: 'holdfast_build_info{job="bad"}', values: 1+0x60}
      - {series: 'process_open_fds{job="good"}', values: 900+0x60}
      - {series: 'process_max_fds{job="good"}', values: 1000+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastFilesRunOut", severity="warning", job="bad"}', value: 1}
  - name: two releases side by side
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_build_info{instance="1",version="1",job="bad"}', values: 1+0x120}
      - {series: 'holdfast_build_info{instance="2",version="2",job="bad"}', values: 1+0x120}
      - {series: 'holdfast_build_info{instance="1",version="1",job="good"}', values: 1+0x120}
      - {series: 'holdfast_build_info{instance="2",version="1",job="good"}', values: 1+0x120}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 100m
        exp_samples:
          - {labels: '{alertname="HoldfastReleasesMixed", severity="warning", job="bad"}', value: 1}
  - name: a channel with rejected credentials, and a webhook that fails for a minute
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_delivery_failing{kind="channel",name="wa",reason="credentials_rejected",job="bad"}', values: 1+0x60}
      - {series: 'holdfast_delivery_failing{kind="webhook",name="crm",reason="circuit_open",job="good"}', values: 0+0x8 1 0+0x50}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="HoldfastDeliveryFailing", severity="warning", job="bad"}', value: 1}
  - name: statistics, search and the export are stuck, or only briefly late
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_statistics_behind_seconds{instance="1",job="bad"}', values: 0+60x60}
      - {series: 'holdfast_statistics_behind_seconds{instance="2",job="bad"}', values: 0+0x60}
      - {series: 'holdfast_statistics_behind_seconds{instance="1",job="good"}', values: 10+0x25 3600 1800 10+0x30}
      - {series: 'holdfast_search_behind_seconds{instance="1",job="bad"}', values: 0+60x60}
      - {series: 'holdfast_search_behind_seconds{instance="1",job="good"}', values: 5+0x60}
      - {series: 'holdfast_export_age_seconds{instance="1",job="bad"}', values: 93000+60x60}
      - {series: 'holdfast_export_age_seconds{instance="1",job="good"}', values: 86000+60x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="HoldfastStatisticsBehind", severity="warning", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastSearchBehind", severity="warning", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastExportLate", severity="warning", job="bad"}', value: 1}
  - name: an erasure is open for a day across a failover, or only for an hour
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x1500}
      - {series: 'holdfast_erasures_open{instance="1",job="bad"}', values: 1+0x700 0+0x800}
      - {series: 'holdfast_erasures_open{instance="2",job="bad"}', values: 0+0x702 1+0x800}
      - {series: 'holdfast_erasures_open{instance="1",job="good"}', values: 0+0x1400 1+0x100}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 1460m
        exp_samples:
          - {labels: '{alertname="HoldfastErasureStuck", severity="warning", job="bad"}', value: 1}
  - name: a queue misses its own target across a failover; others meet a lower one, or have too few waits
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_service_level_waits{instance="1",job="bad",queue="gold",result="in_time"}', values: 85+0x10 stale}
      - {series: 'holdfast_service_level_waits{instance="1",job="bad",queue="gold",result="missed"}', values: 15+0x10 stale}
      - {series: 'holdfast_service_level_target_percent{instance="1",job="bad",queue="gold"}', values: 90+0x10 stale}
      - {series: 'holdfast_service_level_waits{instance="2",job="bad",queue="gold",result="in_time"}', values: _x12 85+0x20}
      - {series: 'holdfast_service_level_waits{instance="2",job="bad",queue="gold",result="missed"}', values: _x12 15+0x20}
      - {series: 'holdfast_service_level_target_percent{instance="2",job="bad",queue="gold"}', values: _x12 90+0x20}
      - {series: 'holdfast_service_level_waits{instance="1",job="good",queue="shop",result="in_time"}', values: 85+0x30}
      - {series: 'holdfast_service_level_waits{instance="1",job="good",queue="shop",result="missed"}', values: 15+0x30}
      - {series: 'holdfast_service_level_target_percent{instance="1",job="good",queue="shop"}', values: 80+0x30}
      - {series: 'holdfast_service_level_waits{instance="1",job="good",queue="night",result="in_time"}', values: 1+0x30}
      - {series: 'holdfast_service_level_waits{instance="1",job="good",queue="night",result="missed"}', values: 9+0x30}
      - {series: 'holdfast_service_level_target_percent{instance="1",job="good",queue="night"}', values: 80+0x30}
      - {series: 'holdfast_service_level_waits{instance="1",job="good",queue="idle",result="in_time"}', values: 0+0x30}
      - {series: 'holdfast_service_level_waits{instance="1",job="good",queue="idle",result="missed"}', values: 0+0x30}
      - {series: 'holdfast_service_level_target_percent{instance="1",job="good",queue="idle"}', values: 80+0x30}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="HoldfastServiceLevelLow", severity="warning", job="bad"}', value: 1}
  - name: the oldest delivery on one node stays, or a backlog keeps moving
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_delivery_oldest_timestamp_seconds{kind="channel",name="wa",instance="1",job="bad"}', values: 60+0x30}
      - {series: 'holdfast_delivery_oldest_timestamp_seconds{kind="channel",name="wa",instance="2",job="bad"}', values: 0+0x30}
      - {series: 'holdfast_delivery_oldest_timestamp_seconds{kind="channel",name="wa",instance="1",job="good"}', values: 1+55x30}
      - {series: 'holdfast_delivery_oldest_timestamp_seconds{kind="channel",name="wa",instance="2",job="good"}', values: 0+0x30}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="HoldfastDeliveryBacklog", severity="warning", job="bad"}', value: 1}
  - name: an email stays in the inbox, or the inbox keeps moving
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_email_oldest_timestamp_seconds{channel="mail",instance="1",job="bad"}', values: 60+0x30}
      - {series: 'holdfast_email_oldest_timestamp_seconds{channel="mail",instance="1",job="good"}', values: 1+55x30}
      - {series: 'holdfast_email_oldest_timestamp_seconds{channel="mail",instance="2",job="good"}', values: 0+0x30}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="HoldfastEmailWaiting", severity="warning", job="bad"}', value: 1}
  - name: an email is set aside for the first time, again after a restart, or long ago
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_email_review_total{channel="mail",reason="fatal",instance="1",job="first"}', values: _x100 1+0x30}
      - {series: 'holdfast_email_review_total{channel="mail",reason="fatal",instance="1",job="again"}', values: 1+0x130}
      - {series: 'process_cpu_seconds_total{instance="1",job="again"}', values: 0+1x100 0+1x30}
      - {series: 'holdfast_email_review_total{channel="mail",reason="fatal",instance="1",job="good"}', values: 1+0x130}
      - {series: 'holdfast_email_review_total{channel="mail",reason="spam",instance="1",job="good"}', values: 0+1x130}
      - {series: 'process_cpu_seconds_total{instance="1",job="good"}', values: 0+1x130}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 110m
        exp_samples:
          - {labels: '{alertname="HoldfastEmailSetAside", severity="warning", job="first"}', value: 1}
          - {labels: '{alertname="HoldfastEmailSetAside", severity="warning", job="again"}', value: 1}
  - name: a provider rejects many messages, a small share of them, or a few of very few
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_deliveries_total{kind="channel",name="wa",outcome="failed",job="bad"}', values: 0+2x60}
      - {series: 'holdfast_deliveries_total{kind="channel",name="wa",outcome="sent",job="bad"}', values: 0+4x60}
      - {series: 'holdfast_deliveries_total{kind="channel",name="wa",outcome="retrying",job="bad"}', values: 0+50x60}
      - {series: 'holdfast_deliveries_total{kind="channel",name="wa",outcome="failed",job="good"}', values: 0+2x60}
      - {series: 'holdfast_deliveries_total{kind="channel",name="wa",outcome="sent",job="good"}', values: 0+40x60}
      - {series: 'holdfast_deliveries_total{kind="channel",name="sms",outcome="failed",job="good"}', values: 0+0x20 3+0x40}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="HoldfastUndeliverable", severity="warning", job="bad"}', value: 1}
  - name: a provider accepts all messages, and its receipts report many or few failures
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_deliveries_total{kind="channel",name="wa",outcome="sent",job="bad"}', values: 0+9x60}
      - {series: 'holdfast_deliveries_total{kind="channel",name="wa",outcome="undelivered",job="bad"}', values: 0+2x60}
      - {series: 'holdfast_deliveries_total{kind="channel",name="wa",outcome="sent",job="good"}', values: 0+11x60}
      - {series: 'holdfast_deliveries_total{kind="channel",name="wa",outcome="undelivered",job="good"}', values: 0+2x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="HoldfastUndeliverable", severity="warning", job="bad"}', value: 1}
  - name: a channel has the wrong secret, or gets a few forged requests
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_channel_requests_total{channel="wa",outcome="signature_bad",job="bad"}', values: 0+5x60}
      - {series: 'holdfast_channel_requests_total{channel="wa",outcome="signature_bad",job="good"}', values: 0+5x60}
      - {series: 'holdfast_channel_requests_total{channel="wa",outcome="ok",job="good"}', values: 0+50x60}
      - {series: 'holdfast_channel_requests_total{channel="sms",outcome="signature_bad",job="good"}', values: 0+0x15 4+0x40}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="HoldfastChannelRequestsRejected", severity="warning", job="bad"}', value: 1}
  - name: the volume of a search index fills quickly or slowly
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_search_free_bytes{instance="1",job="bad"}', values: 1000000000-500000x200}
      - {series: 'holdfast_search_free_bytes{instance="1",job="good"}', values: 1000000000-5000x200}
      - {series: 'holdfast_search_free_bytes{instance="edge",job="good"}', values: 0+0x200}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 150m
        exp_samples:
          - {labels: '{alertname="HoldfastSearchDiskFilling", severity="warning", job="bad"}', value: 1}
  - name: an erasure keeps failing across a failover, fails briefly, or waits for a hold
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_erasures_failing{instance="1",job="bad"}', values: 1+0x20 0+0x40}
      - {series: 'holdfast_erasures_failing{instance="2",job="bad"}', values: 0+0x22 1+0x40}
      - {series: 'holdfast_erasures_failing{instance="1",job="good"}', values: 0+0x30 1+0x5 0+0x30}
      - {series: 'holdfast_erasures_held{instance="1",job="good"}', values: 1+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="HoldfastErasureFailing", severity="warning", job="bad"}', value: 1}
  - name: retention is paused, and audit entries are dropped
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_retention_paused{instance="1",job="bad"}', values: 1+0x60}
      - {series: 'holdfast_retention_paused{instance="1",job="good"}', values: 0+0x60}
      - {series: 'holdfast_audit_dropped_total{instance="1",job="bad"}', values: 0+0x25 40+0x35}
      - {series: 'holdfast_audit_dropped_total{instance="1",job="good"}', values: 0 40+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="HoldfastRetentionPaused", severity="warning", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastAuditEntriesDropped", severity="warning", job="bad"}', value: 1}
  - name: decisions are not logged, a restore is held, and reads are rejected
    interval: 1m
    input_series:
      - {series: 'holdfast_decisions_pending{namespace="a",job="bad"}', values: 2+0x60}
      - {series: 'holdfast_decisions_pending{namespace="a",job="good"}', values: 0+0x60}
      - {series: 'holdfast_decisions_dropped_total{namespace="a",job="bad"}', values: 0+1x60}
      - {series: 'holdfast_decisions_dropped_total{namespace="a",job="good"}', values: 0+0x60}
      - {series: 'holdfast_decryption_failures_total{namespace="a",job="bad"}', values: 1+0x60}
      - {series: 'holdfast_decryption_failures_total{namespace="a",job="good"}', values: 0+0x60}
      - {series: 'holdfast_restore_held{namespace="a",job="bad"}', values: 1+0x60}
      - {series: 'holdfast_restore_held{namespace="a",job="good"}', values: 0+0x60}
      - {series: 'holdfast_cassandra_halved_total{namespace="a",job="bad"}', values: 0+1x60}
      - {series: 'holdfast_cassandra_halved_total{namespace="a",job="good"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname, namespace, job) (ALERTS{alertstate="firing", namespace="a"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="HoldfastDecisionLogBehind", namespace="a", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastDecisionsDropped", namespace="a", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastDecryptionFailed", namespace="a", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastRestoreHeld", namespace="a", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastReadsRejected", namespace="a", job="bad"}', value: 1}
  - name: a key stays unusable, or Vault is down briefly
    interval: 1m
    input_series:
      - {series: 'holdfast_encryption_key_failing{namespace="a",job="bad"}', values: 0 1+0x9}
      - {series: 'holdfast_encryption_key_failing{namespace="a",job="brief"}', values: 0 1 1 1 0 1 1 1 0 0}
      - {series: 'holdfast_encryption_key_failing{namespace="a",job="good"}', values: 0+0x10}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", namespace="a"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="HoldfastEncryptionKeyFailing", severity="critical", job="bad"}', value: 1}
  - name: the last backup and repair are old, recent or never recorded
    interval: 1m
    input_series:
      - {series: 'holdfast_store_maintenance_timestamp_seconds{namespace="a",job="bad",task="backup"}', values: -700000+0x60}
      - {series: 'holdfast_store_maintenance_timestamp_seconds{namespace="a",job="good",task="backup"}', values: -86400+0x60}
      - {series: 'holdfast_store_maintenance_timestamp_seconds{namespace="a",job="new",task="backup"}', values: 0+0x60}
      - {series: 'holdfast_store_maintenance_timestamp_seconds{namespace="a",job="bad",task="repair"}', values: -700000+0x60}
      - {series: 'holdfast_store_maintenance_timestamp_seconds{namespace="a",job="good",task="repair"}', values: -86400+0x60}
      - {series: 'holdfast_store_maintenance_timestamp_seconds{namespace="a",job="new",task="repair"}', values: 0+0x60}
    promql_expr_test:
      - expr: count by (alertname, namespace, job) (ALERTS{alertstate="firing", namespace="a"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="HoldfastBackupMissing", namespace="a", job="new"}', value: 1}
          - {labels: '{alertname="HoldfastBackupOld", namespace="a", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastRepairOld", namespace="a", job="bad"}', value: 1}
  - name: a node that missed a version of the center
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_config_version{instance="1",job="bad"}', values: 4+0x60}
      - {series: 'holdfast_config_version{instance="2",job="bad"}', values: 3+0x60}
      - {series: 'holdfast_config_version{instance="1",job="good"}', values: 4+0x60}
      - {series: 'holdfast_config_version{instance="2",job="good"}', values: 4+0x60}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 58m
        exp_samples:
          - {labels: '{alertname="HoldfastConfigurationsDiffer", severity="warning", job="bad"}', value: 1}
  - name: a node that cannot read revocations
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x10}
      - {series: 'holdfast_config_behind_seconds{instance="1",job="bad"}', values: 0+60x10}
      - {series: 'holdfast_config_behind_seconds{instance="1",job="good"}', values: 2+0x10}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="HoldfastRevocationsStale", severity="warning", job="bad"}', value: 1}
  - name: a certificate that ends in six days, and one in eight
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_certificate_ends_timestamp_seconds{listener="public",job="bad"}', values: 525600+0x120}
      - {series: 'holdfast_certificate_ends_timestamp_seconds{listener="public",job="good"}', values: 698400+0x120}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 100m
        exp_samples:
          - {labels: '{alertname="HoldfastCertificateEnds", severity="warning", job="bad"}', value: 1}
  - name: a certificate that ends today
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x200}
      - {series: 'holdfast_certificate_ends_timestamp_seconds{listener="peer",job="bad"}', values: 50000+0x120}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 100m
        exp_samples:
          - {labels: '{alertname="HoldfastCertificateEnds", severity="warning", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastCertificateEnds", severity="critical", job="bad"}', value: 1}
  - name: a site without nodes, and a mere zone without nodes
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x20}
      - {series: 'holdfast_round_trip_limit_microseconds{job="bad"}', values: 20000+0x20}
      - {series: 'holdfast_round_trip_limit_microseconds{job="good"}', values: 0+0x20}
      - {series: 'holdfast_zone_nodes_up{job="bad",node_zone="a"}', values: 2+0x20}
      - {series: 'holdfast_zone_nodes_up{job="bad",node_zone="b"}', values: 0+0x20}
      - {series: 'holdfast_zone_nodes_up{job="good",node_zone="a"}', values: 2+0x20}
      - {series: 'holdfast_zone_nodes_up{job="good",node_zone="b"}', values: 0+0x20}
    promql_expr_test:
      - expr: count by (alertname, job, node_zone) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="HoldfastSiteDown", job="bad", node_zone="b"}', value: 1}
  - name: a slow node is named, and does not count as partitioned
    interval: 30s
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x20}
      - {series: 'holdfast_slow{job="bad",instance="2"}', values: 1+0x20}
      - {series: 'holdfast_isolated{job="bad",instance="2"}', values: 1+0x20}
      - {series: 'holdfast_slow{job="good",instance="1"}', values: 0+0x20}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="HoldfastNodeSlow", instance="2"}', value: 1}
      - expr: count(ALERTS{alertname="HoldfastNodeIsolated"})
        eval_time: 5m
        exp_samples: []
  - name: an isolated node, and misplaced racks
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x20}
      - {series: 'holdfast_isolated{job="bad"}', values: 1+0x20}
      - {series: 'holdfast_isolated{job="good"}', values: 0+0x20}
      - {series: 'holdfast_store_assumption{job="bad",code="racks"}', values: 1+0x20}
      - {series: 'holdfast_store_assumption{job="good",code="hints"}', values: 1+0x20}
    promql_expr_test:
      - expr: count by (alertname, job, node_zone) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="HoldfastNodeIsolated", job="bad"}', value: 1}
          - {labels: '{alertname="HoldfastRacksMisplaced", job="bad"}', value: 1}
  - name: two voters in one of three zones, an even spread, and a single zone
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x20}
      - {series: 'holdfast_zone_voters{job="bad",node_zone="a"}', values: 1+0x20}
      - {series: 'holdfast_zone_voters{job="bad",node_zone="b"}', values: 2+0x20}
      - {series: 'holdfast_zone_voters{job="bad",node_zone="c"}', values: 0+0x20}
      - {series: 'holdfast_zone_nodes_up{job="bad",node_zone="a"}', values: 1+0x20}
      - {series: 'holdfast_zone_nodes_up{job="bad",node_zone="b"}', values: 2+0x20}
      - {series: 'holdfast_zone_nodes_up{job="bad",node_zone="c"}', values: 1+0x20}
      - {series: 'holdfast_round_trip_limit_microseconds{job="good"}', values: 20000+0x20}
      - {series: 'holdfast_zone_voters{job="good",node_zone="a"}', values: 1+0x20}
      - {series: 'holdfast_zone_voters{job="good",node_zone="b"}', values: 1+0x20}
      - {series: 'holdfast_zone_voters{job="good",node_zone="c"}', values: 1+0x20}
      - {series: 'holdfast_zone_voters{job="single",node_zone="a"}', values: 3+0x20}
      - {series: 'holdfast_zone_nodes_up{job="single",node_zone="a"}', values: 3+0x20}
    promql_expr_test:
      - expr: count by (alertname, job, node_zone) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="HoldfastZoneHoldsQuorum", job="bad", node_zone="b"}', value: 1}
  - name: a slow link to one site
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x20}
      - {series: 'holdfast_round_trip_limit_microseconds{job="bad"}', values: 20000+0x20}
      - {series: 'holdfast_zone_round_trip_microseconds{job="bad",node_zone="a"}', values: 300+0x20}
      - {series: 'holdfast_zone_round_trip_microseconds{job="bad",node_zone="b"}', values: 20000+0x20}
      - {series: 'holdfast_zone_round_trip_microseconds{job="bad",node_zone="c"}', values: 26000+0x20}
    promql_expr_test:
      - expr: count by (alertname, job, node_zone) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="HoldfastRoundTripHigh", job="bad", node_zone="c"}', value: 1}
  - name: the leader and the shards are counted across the namespaces of sites
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="other"}', values: 1+0x20}
      - {series: 'holdfast_round_trip_limit_microseconds{job="good",namespace="a"}', values: 20000+0x20}
      - {series: 'holdfast_raft_term{job="good",namespace="a"}', values: 3+0x20}
      - {series: 'holdfast_raft_leads{job="good",namespace="a"}', values: 1+0x20}
      - {series: 'holdfast_shards_owned{job="good",namespace="a"}', values: 128+0x20}
      - {series: 'holdfast_round_trip_limit_microseconds{job="good",namespace="b"}', values: 20000+0x20}
      - {series: 'holdfast_raft_term{job="good",namespace="b"}', values: 3+0x20}
      - {series: 'holdfast_raft_leads{job="good",namespace="b"}', values: 0+0x20}
      - {series: 'holdfast_shards_owned{job="good",namespace="b"}', values: 128+0x20}
      - {series: 'holdfast_round_trip_limit_microseconds{job="bad",namespace="a"}', values: 20000+0x20}
      - {series: 'holdfast_raft_term{job="bad",namespace="a"}', values: 3+0x20}
      - {series: 'holdfast_raft_leads{job="bad",namespace="a"}', values: 0+0x20}
      - {series: 'holdfast_shards_owned{job="bad",namespace="a"}', values: 128+0x20}
      - {series: 'holdfast_round_trip_limit_microseconds{job="bad",namespace="b"}', values: 20000+0x20}
      - {series: 'holdfast_raft_term{job="bad",namespace="b"}', values: 3+0x20}
      - {series: 'holdfast_raft_leads{job="bad",namespace="b"}', values: 0+0x20}
      - {series: 'holdfast_shards_owned{job="bad",namespace="b"}', values: 127+0x20}
    promql_expr_test:
      - expr: count by (alertname, job, node_zone) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="HoldfastNobodyLeads", job="bad"}', value: 2}
          - {labels: '{alertname="HoldfastShardsWithoutOwner", job="bad"}', value: 2}
  - name: dead targets, but not a restart, a removed target or another program
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="bad",instance="voter"}', values: 1+0x20}
      - {series: 'up{job="bad",instance="voter"}', values: 1+0x20}
      - {series: 'up{job="bad",instance="learner"}', values: 1 1 0+0x18}
      - {series: 'up{job="bad",instance="never-started"}', values: 0+0x20}
      - {series: 'up{job="bad",instance="restarting"}', values: 1+0x17 0 0 0}
      - {series: 'up{job="bad",instance="removed"}', values: 1 0 stale}
      - {series: 'holdfast_ready{job="single",instance="only"}', values: 1 1 stale}
      - {series: 'up{job="single",instance="only"}', values: 1 1 0+0x18}
      - {series: 'up{job="postgres",instance="db"}', values: 0+0x20}
    promql_expr_test:
      - expr: count by (alertname, severity, instance) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="HoldfastTargetDown", severity="warning", instance="learner"}', value: 1}
          - {labels: '{alertname="HoldfastTargetDown", severity="warning", instance="never-started"}', value: 1}
          - {labels: '{alertname="HoldfastTargetDown", severity="warning", instance="only"}', value: 1}
          - {labels: '{alertname="HoldfastAbsent", severity="critical"}', value: 1}
  - name: every edge is lost, but not one of two, and not in a cluster without edges
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="deleted",instance="node"}', values: 1+0x20}
      - {series: 'holdfast_edge_nodes_heard{job="deleted",instance="node"}', values: 0+0x20}
      - {series: 'holdfast_edges{job="deleted",instance="node"}', values: 1 1 0+0x18}
      - {series: 'holdfast_ready{job="deleted",instance="edge"}', values: 1 1 stale}
      - {series: 'holdfast_edge_nodes_heard{job="deleted",instance="edge"}', values: 3 3 stale}
      - {series: 'holdfast_edges{job="unready",instance="node"}', values: 1+0x20}
      - {series: 'holdfast_ready{job="unready",instance="edge"}', values: 1+0x15 0+0x4}
      - {series: 'holdfast_edge_nodes_heard{job="unready",instance="edge"}', values: 3+0x20}
      - {series: 'holdfast_edges{job="unscraped",instance="node"}', values: 2 2 0+0x18}
      - {series: 'holdfast_edges{job="one-left",instance="node"}', values: 2 2 1+0x18}
      - {series: 'holdfast_edge_nodes_heard{job="one-left",instance="lost"}', values: 3 3 stale}
      - {series: 'holdfast_ready{job="one-left",instance="edge"}', values: 1+0x20}
      - {series: 'holdfast_edges{job="one-left",instance="edge"}', values: 0+0x20}
      - {series: 'holdfast_edge_nodes_heard{job="one-left",instance="edge"}', values: 3+0x20}
      - {series: 'holdfast_edges{job="no-edges",instance="node"}', values: 0+0x20}
      - {series: 'holdfast_edge_nodes_heard{job="no-edges",instance="node"}', values: 0+0x20}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="HoldfastNoEdgeReady", severity="critical", job="deleted"}', value: 1}
          - {labels: '{alertname="HoldfastNoEdgeReady", severity="critical", job="unready"}', value: 1}
          - {labels: '{alertname="HoldfastNoEdgeReady", severity="critical", job="unscraped"}', value: 1}

  - name: a full disk under the Raft log, also after the node has exited
    interval: 1m
    input_series:
      - {series: 'holdfast_raft_disk_full{job="bad"}', values: 0 1 stale}
      - {series: 'holdfast_raft_disk_full{job="good"}', values: 1 0+0x5}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing", job!=""})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="HoldfastNodeDiskFull", job="bad"}', value: 1}
