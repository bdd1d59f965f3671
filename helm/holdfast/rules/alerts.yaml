# Alerts for current user impact come first, then early warnings. Each alert has a heading in
# docs/runbook/alerts.md. `critical` should page; `warning` can wait for working hours.
# A cluster is one namespace and one job: scrape its nodes and edges as a single job. The sites of one cluster
# share the job, and may have different namespaces.
# The chart's monitoring.rules.overrides can replace the number that ends an expression, so put it last.
groups:
  - name: holdfast-outage
    # The default of one minute would delay the page by up to two.
    interval: 5s
    rules:
      - alert: HoldfastAbsent
        # A cluster that was scraped within a day is expected to run. Edges that reach no node do not count, and
        # one lost site is no outage. Without any such cluster, the alert has no labels.
        expr: |-
          (
            group by (namespace, job) (last_over_time(holdfast_ready[1d]))
            unless on (namespace, job) (
              holdfast_ready unless (holdfast_edge_nodes_heard == 0 and max_over_time(holdfast_edge_nodes_heard[1d]) > 0)
            )
            unless on (namespace, job) (
              last_over_time(holdfast_round_trip_limit_microseconds[1d]) > 0
              and on (job) holdfast_round_trip_limit_microseconds > 0
            )
          ) or absent_over_time(holdfast_ready[1d])
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: No Holdfast node is being scraped.
          description: Either no node of {{ or $labels.job "any cluster" }} is running, or Prometheus cannot reach them.
          runbook_url: docs/runbook/alerts.md#holdfastabsent
      - alert: HoldfastCanaryFailing
        # No success in a minute; not_set_up is a node's response, so the address works. Unlike increase(), the
        # offset spans a full minute. The left side needs a recent sample, so that a gap in scraping does not page.
        expr: |-
          group by (namespace, job) (
            sum without (outcome) (last_over_time(holdfast_canary_conversations_total{outcome!="failed"}[55s]))
            == sum without (outcome) (holdfast_canary_conversations_total{outcome!="failed"} offset 1m)
          )
        labels: {severity: critical}
        annotations:
          summary: No conversation through the public address has succeeded for a minute.
          description: The canary of {{ $labels.job }} cannot chat, so customers probably cannot either.
          runbook_url: docs/runbook/alerts.md#holdfastcanaryfailing
  - name: holdfast-now
    rules:
      - alert: HoldfastNoEdgeReady
        # A cluster that had an edge within a day is expected to have one. The second half uses the nodes' count,
        # for edges that are not scraped.
        expr: |-
          (
            max by (namespace, job) (max_over_time(holdfast_edge_nodes_heard[1d])) > 0
            unless on (namespace, job) (holdfast_edge_nodes_heard > 0 unless holdfast_ready == 0)
          ) or (
            max by (namespace, job) (max_over_time(holdfast_edges[1d])) > 0
            and max by (namespace, job) (holdfast_edges) == 0
          )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No edge is ready, so customers cannot connect.
          description: Every edge of {{ $labels.job }} is down, not ready or cut off from the nodes.
          runbook_url: docs/runbook/alerts.md#holdfastnoedgeready
      - alert: HoldfastNobodyLeads
        expr: |-
          max by (namespace, job) (holdfast_raft_leads) == 0
          and max by (namespace, job) (holdfast_raft_term) > 0
          unless on (namespace, job) (
            holdfast_round_trip_limit_microseconds > 0
            and on (job) (holdfast_raft_leads == 1 and holdfast_round_trip_limit_microseconds > 0)
          )
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The cluster has no Raft leader (no quorum).
          description: Nodes of {{ $labels.job }} keep serving their shards, but failover is not possible.
          runbook_url: docs/runbook/alerts.md#holdfastnobodyleads
      - alert: HoldfastShardsWithoutOwner
        expr: |-
          sum by (namespace, job) (holdfast_shards_owned) < 256
          unless (
            max by (namespace, job) (holdfast_shards_owned) == 0
            and max by (namespace, job) (holdfast_edge_nodes_heard) > 0
          )
          unless on (namespace, job) (
            holdfast_round_trip_limit_microseconds > 0
            and on (job) sum by (job) (holdfast_shards_owned and holdfast_round_trip_limit_microseconds > 0) >= 256
          )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Some conversations have no owner, or their owner is not scraped.
          description: '{{ $value }} of 256 shards are served in {{ $labels.job }}.'
          runbook_url: docs/runbook/alerts.md#holdfastshardswithoutowner
      - alert: HoldfastStoreAway
        expr: |-
          max by (namespace, job) (holdfast_cassandra_circuit_open) == 1
          or max by (namespace, job) (
            holdfast_cassandra_connected == 0 and increase(holdfast_cassandra_connect_failures_total[5m]) > 0
          )
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: No Cassandra quorum responds.
          description: Nodes of {{ $labels.job }} cannot store messages; open conversations remain readable.
          runbook_url: docs/runbook/alerts.md#holdfaststoreaway
      - alert: HoldfastStoreFull
        expr: holdfast_store_full == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The disk of the embedded store is full.
          description: '{{ $labels.instance }} rejects new messages until space is freed.'
          runbook_url: docs/runbook/alerts.md#holdfaststorefull
      - alert: HoldfastQueueStuck
        # Nodes before 0.4.0 have no holdfast_queue_messages.
        expr: |-
          (sum by (namespace, job, queue) (holdfast_queue_waiting - holdfast_queue_messages or holdfast_queue_waiting)
            unless sum by (namespace, job, queue) (increase(holdfast_message_waits_total{outcome="answered"}[15m])) > 0
            unless sum by (namespace, job, queue) (increase(holdfast_queue_wait_seconds_count{outcome="answered"}[15m])) > 0
          ) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Customers are waiting in a queue that no agent is serving.
          description: '{{ $value }} waiting in {{ $labels.queue }}; none was accepted for 15 minutes.'
          runbook_url: docs/runbook/alerts.md#holdfastqueuestuck
      - alert: HoldfastServiceLevelLow
        # The reports' figure covers up to 75 minutes. While it includes a left message or an email, the live
        # waits replace it. The 2m range bridges a failover of the maintenance task.
        expr: |-
          100 * (
            sum by (namespace, job, queue) (increase(holdfast_live_waits_total{result="in_time"}[1h]))
              / sum by (namespace, job, queue) (increase(holdfast_live_waits_total[1h]))
              and sum by (namespace, job, queue) (increase(holdfast_message_waits_total[80m])) > 0
            or sum by (namespace, job, queue) (last_over_time(holdfast_service_level_waits{result="in_time"}[2m]))
              / sum by (namespace, job, queue) (last_over_time(holdfast_service_level_waits[2m]))
          ) < max by (namespace, job, queue) (last_over_time(holdfast_service_level_target_percent[2m]))
          and (
            sum by (namespace, job, queue) (increase(holdfast_live_waits_total[1h]))
              and sum by (namespace, job, queue) (increase(holdfast_message_waits_total[80m])) > 0
            or sum by (namespace, job, queue) (max by (namespace, job, queue, result) (last_over_time(holdfast_service_level_waits[2m])))
          ) >= 20
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A queue is below its service level target.
          description: '{{ $value | printf "%.0f" }} % of the recent waits in {{ $labels.queue }} were answered in time.'
          runbook_url: docs/runbook/alerts.md#holdfastservicelevellow
      - alert: HoldfastDeliveryBacklog
        expr: time() - min by (namespace, job, kind, name) (holdfast_delivery_oldest_timestamp_seconds > 0) > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Deliveries to a channel, webhook or push service are delayed.
          description: 'The oldest delivery to the {{ $labels.kind }} {{ $labels.name }} has waited {{ $value | humanizeDuration }}.'
          runbook_url: docs/runbook/alerts.md#holdfastdeliverybacklog
      - alert: HoldfastEmailWaiting
        expr: time() - min by (namespace, job, channel) (holdfast_email_oldest_timestamp_seconds > 0) > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: An email is waiting in a channel's inbox.
          description: 'The oldest email of {{ $labels.channel }} has waited {{ $value | humanizeDuration }}.'
          runbook_url: docs/runbook/alerts.md#holdfastemailwaiting
      - alert: HoldfastEmailSetAside
        # A new process counts the email before its first scrape, so increase() would miss it.
        expr: |-
          sum by (namespace, job, channel) (
            holdfast_email_review_total{reason="fatal"} unless (
              holdfast_email_review_total{reason="fatal"} == holdfast_email_review_total{reason="fatal"} offset 1h
              unless on (namespace, job, instance) resets(process_cpu_seconds_total[1h]) > 0
            )
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: An email was set aside, because two processes ended while they read it.
          description: 'It is in the review folder of {{ $labels.channel }}, and no agent has seen it.'
          runbook_url: docs/runbook/alerts.md#holdfastemailsetaside
      - alert: HoldfastUndeliverable
        expr: |-
          sum by (namespace, job, kind, name) (increase(holdfast_deliveries_total{outcome=~"failed|undelivered"}[30m])) >= 10
          and sum by (namespace, job, kind, name) (increase(holdfast_deliveries_total{outcome=~"failed|undelivered"}[30m]))
            / sum by (namespace, job, kind, name) (increase(holdfast_deliveries_total{outcome=~"sent|possibly_duplicated|failed"}[30m])) > 0.2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Many deliveries to a destination are failing permanently.
          description: '{{ $value | printf "%.0f" }} deliveries to the {{ $labels.kind }} {{ $labels.name }} failed within 30 minutes.'
          runbook_url: docs/runbook/alerts.md#holdfastundeliverable
      - alert: HoldfastChannelRequestsRejected
        expr: |-
          sum by (namespace, job, channel) (increase(holdfast_channel_requests_total{outcome!="ok"}[15m])) >= 10
          and sum by (namespace, job, channel) (increase(holdfast_channel_requests_total{outcome!="ok"}[15m]))
            / sum by (namespace, job, channel) (increase(holdfast_channel_requests_total[15m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Webhook requests to a channel are being rejected, so customers' messages may not arrive.
          description: '{{ $value | printf "%.0f" }} requests to {{ $labels.channel }} were rejected within 15 minutes.'
          runbook_url: docs/runbook/alerts.md#holdfastchannelrequestsrejected
  - name: holdfast-soon
    rules:
      - alert: HoldfastTargetDown
        # Matching by job also finds a process that never responded.
        expr: up == 0 and on (namespace, job) last_over_time(holdfast_ready[1d])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A node, learner or edge is down.
          description: Prometheus cannot scrape {{ or $labels.pod $labels.instance }} of {{ $labels.job }}.
          runbook_url: docs/runbook/alerts.md#holdfasttargetdown
      - alert: HoldfastNodeDiskFull
        # The range keeps the alert if the node exits.
        expr: last_over_time(holdfast_raft_disk_full[10m]) == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: A node's disk is full.
          description: Less than 16 MiB are free for the Raft log of {{ $labels.instance }}.
          runbook_url: docs/runbook/alerts.md#holdfastnodediskfull
      - alert: HoldfastNotReady
        expr: holdfast_ready == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A process is running but not ready.
          description: '{{ $labels.instance }} has not been ready for ten minutes; its /readyz gives the reason.'
          runbook_url: docs/runbook/alerts.md#holdfastnotready
      - alert: HoldfastSiteDown
        expr: |-
          min by (namespace, job, node_zone) (holdfast_zone_nodes_up) == 0
          and on (namespace, job) holdfast_round_trip_limit_microseconds > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: A site has no node in the cluster.
          description: Site {{ $labels.node_zone }} of {{ $labels.job }} is down or cut off. No further site may fail.
          runbook_url: docs/runbook/alerts.md#holdfastsitedown
      - alert: HoldfastNodeSlow
        expr: max_over_time(holdfast_slow[1m]) == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: A node is much slower than its peers.
          description: '{{ $labels.instance }} has given up its shards, and sends its clients elsewhere.'
          runbook_url: docs/runbook/alerts.md#holdfastnodeslow
      - alert: HoldfastOverloaded
        expr: sum by (namespace, job, reason) (rate(holdfast_shed_total{reason=~"overload_.*"}[1m])) > 0
        for: 90s
        labels: {severity: warning}
        annotations:
          summary: The nodes have more work than they can do.
          description: '{{ $labels.job }} rejects {{ $value | humanize }} requests per second; reason: {{ $labels.reason }}.'
          runbook_url: docs/runbook/alerts.md#holdfastoverloaded
      - alert: HoldfastNodeIsolated
        expr: holdfast_isolated == 1 unless holdfast_slow == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: A node is partitioned from its cluster.
          description: '{{ $labels.instance }} is not ready and sends its clients elsewhere.'
          runbook_url: docs/runbook/alerts.md#holdfastnodeisolated
      - alert: HoldfastZoneHoldsQuorum
        expr: |-
          max by (namespace, job, node_zone) (
            2 * holdfast_zone_voters >= ignoring (node_zone) group_left () sum without (node_zone) (holdfast_zone_voters)
            and ignoring (node_zone) (
              count without (node_zone) (holdfast_zone_nodes_up > 0) >= 3 or holdfast_round_trip_limit_microseconds > 0
            )
          )
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Losing one zone would stop failover.
          description: Zone {{ $labels.node_zone }} of {{ $labels.job }} has at least half of the Raft voters.
          runbook_url: docs/runbook/alerts.md#holdfastzoneholdsquorum
      - alert: HoldfastRacksMisplaced
        expr: max by (namespace, job) (holdfast_store_assumption{code="racks"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Cassandra's racks do not match the sites.
          description: Run holdfast doctor on a node of {{ $labels.job }}, which names the racks.
          runbook_url: docs/runbook/alerts.md#holdfastracksmisplaced
      - alert: HoldfastRoundTripHigh
        expr: |-
          max by (namespace, job, node_zone) (
            holdfast_zone_round_trip_microseconds > ignoring (node_zone) group_left () (holdfast_round_trip_limit_microseconds > 0)
          ) / 1e6
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A link between sites is slower than cluster.round_trip.
          description: The round trip to site {{ $labels.node_zone }} takes {{ $value | humanizeDuration }}.
          runbook_url: docs/runbook/alerts.md#holdfastroundtriphigh
      - alert: HoldfastVoterDown
        expr: max by (namespace, job) (holdfast_raft_voters{state="down"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A Raft voter is down and has not been replaced.
          description: '{{ $value }} voters of {{ $labels.job }} are down. Failover needs a quorum.'
          runbook_url: docs/runbook/alerts.md#holdfastvoterdown
      - alert: HoldfastElectionsRepeat
        expr: max by (namespace, job) (changes(holdfast_raft_term[15m])) >= 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Raft leader elections are happening repeatedly.
          description: '{{ $value }} elections in {{ $labels.job }} within 15 minutes.'
          runbook_url: docs/runbook/alerts.md#holdfastelectionsrepeat
      - alert: HoldfastNodeLostRepeatedly
        expr: sum by (namespace, job, instance) (increase(holdfast_lives_ended_total{why!="stopped"}[1h])) >= 3
        labels: {severity: warning}
        annotations:
          summary: A node is failing over repeatedly.
          description: '{{ $labels.instance }} lost its shards {{ $value | printf "%.0f" }} times within an hour.'
          runbook_url: docs/runbook/alerts.md#holdfastnodelostrepeatedly
      - alert: HoldfastNodeBehind
        expr: |-
          (
            max by (namespace, job) (holdfast_map_applied)
            - on (namespace, job) group_right () (holdfast_map_applied > 0)
          ) > 100
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A node is lagging behind the Raft log.
          description: '{{ $labels.instance }} is {{ $value }} entries behind.'
          runbook_url: docs/runbook/alerts.md#holdfastnodebehind
      - alert: HoldfastNodeStalls
        expr: max_over_time(holdfast_stall_microseconds[1m]) > 250000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node stalls long enough to risk missing its heartbeat timeout.
          description: '{{ $labels.instance }} stalled for {{ $value | printf "%.0f" }} microseconds; 500 ms can trigger a failover.'
          runbook_url: docs/runbook/alerts.md#holdfastnodestalls
      - alert: HoldfastPeersTurnedAway
        expr: max by (namespace, job) (holdfast_links{state="turned_away"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Nodes reject each other's handshakes.
          description: Nodes of {{ $labels.job }} have different secrets, or TLS between them fails.
          runbook_url: docs/runbook/alerts.md#holdfastpeersturnedaway
      - alert: HoldfastEdgeAsksTooMuch
        expr: sum by (namespace, job, what) (increase(holdfast_edge_denied_total{what!~"act|service"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: A process with the edge secret made requests that edges never make.
          description: Nodes of {{ $labels.job }} denied the requests ({{ $labels.what }}).
          runbook_url: docs/runbook/alerts.md#holdfastedgeaskstoomuch
      - alert: HoldfastSessionsQuarantined
        expr: sum by (namespace, job) (holdfast_sessions_quarantined) > 0
        labels: {severity: warning}
        annotations:
          summary: A conversation is quarantined after a server fault.
          description: '{{ $value }} sessions of {{ $labels.job }} are read-only.'
          runbook_url: docs/runbook/alerts.md#holdfastsessionsquarantined
      - alert: HoldfastRequestsFail
        expr: sum by (namespace, job, surface) (increase(holdfast_requests_total{outcome="failed"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: Requests are failing with internal server errors.
          description: Requests to {{ $labels.surface }} of {{ $labels.job }} returned a server error.
          runbook_url: docs/runbook/alerts.md#holdfastrequestsfail
      - alert: HoldfastTurnsAway
        expr: sum by (namespace, job, reason) (rate(holdfast_shed_total{reason!~"overload_.*"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Clients are being rejected by a rate limit or load shedding.
          description: '{{ $value | humanize }} per second in {{ $labels.job }}; reason: {{ $labels.reason }}.'
          runbook_url: docs/runbook/alerts.md#holdfastturnsaway
      - alert: HoldfastStoreErrors
        expr: |-
          sum by (namespace, job) (rate(holdfast_cassandra_requests_total{outcome!="ok"}[5m]))
            / sum by (namespace, job) (rate(holdfast_cassandra_requests_total[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The Cassandra error rate is high.
          description: '{{ $value | humanizePercentage }} of the requests of {{ $labels.job }} fail.'
          runbook_url: docs/runbook/alerts.md#holdfaststoreerrors
      - alert: HoldfastStoreAssumption
        expr: max by (namespace, job, code) (holdfast_store_assumption) == 2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A store check failed; no node would start with this configuration.
          description: Running nodes of {{ $labels.job }} continue. The failed check is {{ $labels.code }}.
          runbook_url: docs/runbook/alerts.md#holdfaststoreassumption
      - alert: HoldfastDiskFilling
        expr: holdfast_store_free_bytes > 0 and predict_linear(holdfast_store_free_bytes[1h], 4 * 3600) < 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The disk of the embedded store will be full within four hours.
          description: '{{ $value | humanize1024 }}B are left on {{ $labels.instance }}.'
          runbook_url: docs/runbook/alerts.md#holdfastdiskfilling
      - alert: HoldfastFilesAway
        expr: sum by (namespace, job, result) (increase(holdfast_files_total{result=~"files_away|scanner_away"}[10m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: File uploads are failing.
          description: 'The file store or virus scanner of {{ $labels.job }} is unavailable: {{ $labels.result }}.'
          runbook_url: docs/runbook/alerts.md#holdfastfilesaway
      - alert: HoldfastDeliveryFailing
        expr: max by (namespace, job, kind, name, reason) (max_over_time(holdfast_delivery_failing[2m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A channel, webhook or push service needs attention.
          description: 'The {{ $labels.kind }} {{ $labels.name }} of {{ $labels.job }}: {{ $labels.reason }}.'
          runbook_url: docs/runbook/alerts.md#holdfastdeliveryfailing
      - alert: HoldfastStatisticsBehind
        expr: max by (namespace, job) (holdfast_statistics_behind_seconds) > 900
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Reports are out of date.
          description: 'The reports of {{ $labels.job }} are {{ $value | humanizeDuration }} behind.'
          runbook_url: docs/runbook/alerts.md#holdfaststatisticsbehind
      - alert: HoldfastSearchBehind
        expr: holdfast_search_behind_seconds > 900
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A search index is out of date.
          description: 'The index of {{ $labels.instance }} is {{ $value | humanizeDuration }} behind.'
          runbook_url: docs/runbook/alerts.md#holdfastsearchbehind
      - alert: HoldfastSearchDiskFilling
        expr: holdfast_search_free_bytes > 0 and predict_linear(holdfast_search_free_bytes[1d], 3 * 86400) < 0
        for: 2h
        labels: {severity: warning}
        annotations:
          summary: A search index will run out of disk space within three days.
          description: '{{ $value | humanize1024 }}B are left for the index of {{ $labels.instance }}.'
          runbook_url: docs/runbook/alerts.md#holdfastsearchdiskfilling
      - alert: HoldfastExportLate
        expr: max by (namespace, job) (holdfast_export_age_seconds) > 93600
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The nightly export is overdue.
          description: 'The export of {{ $labels.job }} was last complete {{ $value | humanizeDuration }} ago.'
          runbook_url: docs/runbook/alerts.md#holdfastexportlate
      - alert: HoldfastErasureFailing
        # The subquery bridges a failover of the maintenance task.
        expr: max_over_time((max by (namespace, job) (holdfast_erasures_failing))[5m:1m]) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: An erasure request keeps failing.
          description: '{{ $value }} erasure requests of {{ $labels.job }} failed at their last attempt.'
          runbook_url: docs/runbook/alerts.md#holdfasterasurefailing
      - alert: HoldfastErasureStuck
        # The subquery bridges a failover of the maintenance task.
        expr: max_over_time((max by (namespace, job) (holdfast_erasures_open))[5m:1m]) > 0
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: An erasure request has been running for a day.
          description: '{{ $labels.job }} has {{ $value }} unfinished erasure requests.'
          runbook_url: docs/runbook/alerts.md#holdfasterasurestuck
      - alert: HoldfastRetentionPaused
        expr: max by (namespace, job) (holdfast_retention_paused) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Retention is paused after a clock jump.
          description: '{{ $labels.job }} deletes no expired data until an admin confirms the date.'
          runbook_url: docs/runbook/alerts.md#holdfastretentionpaused
      - alert: HoldfastDecisionLogBehind
        expr: holdfast_decisions_pending > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A node cannot write the decision log.
          description: '{{ $labels.instance }} has {{ $value }} unwritten decisions, which a restore would undo.'
          runbook_url: docs/runbook/alerts.md#holdfastdecisionlogbehind
      - alert: HoldfastDecisionsDropped
        expr: increase(holdfast_decisions_dropped_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: The decision log has a gap.
          description: '{{ $labels.instance }} gave up logging decisions; take a new backup.'
          runbook_url: docs/runbook/alerts.md#holdfastdecisionsdropped
      - alert: HoldfastDecryptionFailed
        # The second term covers failures during startup, before the first scrape.
        expr: >-
          increase(holdfast_decryption_failures_total[1h]) > 0
          or (holdfast_decryption_failures_total > 0 unless holdfast_decryption_failures_total offset 1h)
        labels: {severity: critical}
        annotations:
          summary: Encrypted data was altered or damaged.
          description: '{{ $labels.instance }} read a row or a file that failed authentication.'
          runbook_url: docs/runbook/alerts.md#holdfastdecryptionfailed
      - alert: HoldfastEncryptionKeyFailing
        expr: holdfast_encryption_key_failing > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A node could not restart, because its encryption key is unusable.
          description: '{{ $labels.instance }} still serves, but cannot open the store again. Do not restart it.'
          runbook_url: docs/runbook/alerts.md#holdfastencryptionkeyfailing
      - alert: HoldfastRestoreHeld
        expr: max by (namespace, job) (holdfast_restore_held) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A restored store has not been released.
          description: '{{ $labels.job }} sends nothing to channels, bots or webhooks.'
          runbook_url: docs/runbook/alerts.md#holdfastrestoreheld
      - alert: HoldfastBackupMissing
        expr: max by (namespace, job) (holdfast_store_maintenance_timestamp_seconds{task="backup"}) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: No backup has been recorded.
          description: Back up {{ $labels.job }}, then run holdfast store record backup.
          runbook_url: docs/runbook/alerts.md#holdfastbackupmissing
      - alert: HoldfastBackupOld
        expr: time() - max by (namespace, job) (holdfast_store_maintenance_timestamp_seconds{task="backup"} != 0) > 172800
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The last backup is too old.
          description: 'The last backup of {{ $labels.job }} was recorded {{ $value | humanizeDuration }} ago.'
          runbook_url: docs/runbook/alerts.md#holdfastbackupold
      - alert: HoldfastRepairOld
        expr: time() - max by (namespace, job) (holdfast_store_maintenance_timestamp_seconds{task="repair"} != 0) > 691200
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The last Cassandra repair is too old.
          description: 'The last repair for {{ $labels.job }} was recorded {{ $value | humanizeDuration }} ago.'
          runbook_url: docs/runbook/alerts.md#holdfastrepairold
      - alert: HoldfastDrillFailed
        # It ends after five weeks, because a scenario such as kill-two may be impossible to repeat.
        expr: |-
          min by (namespace, job, scenario) (holdfast_drill_passed) == 0
          and time() - max by (namespace, job, scenario) (holdfast_drill_finished_timestamp_seconds) < 3024000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A failover drill did not pass.
          description: The last {{ $labels.scenario }} drill of {{ $labels.job }} failed, was aborted or was inconclusive.
          runbook_url: docs/runbook/alerts.md#holdfastdrillfailed
      - alert: HoldfastDrillOverdue
        expr: time() - max by (namespace, job) (holdfast_drill_finished_timestamp_seconds) > 3024000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The last failover drill is too old.
          description: 'The last drill of {{ $labels.job }} ended {{ $value | humanizeDuration }} ago.'
          runbook_url: docs/runbook/alerts.md#holdfastdrilloverdue
      - alert: HoldfastCanaryFailing
        # A canary that was scraped within a day is expected to run. Replacing a lost machine's pod takes minutes.
        expr: |-
          (
            group by (namespace, job) (last_over_time(holdfast_canary_conversations_total[1d]))
            unless on (namespace, job) holdfast_canary_conversations_total
          ) or group by (namespace, job) (increase(holdfast_canary_conversations_total{outcome="not_set_up"}[2m]) > 0)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The canary holds no conversations.
          description: The canary of {{ $labels.job }} is down, is not scraped, or needs holdfast drill --set-up.
          runbook_url: docs/runbook/alerts.md#holdfastcanaryfailing
      - alert: HoldfastReadsRejected
        expr: sum by (namespace, job) (increase(holdfast_cassandra_halved_total[30m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Cassandra rejects reads, probably because of tombstones.
          description: '{{ $labels.job }} had to split rejected reads into halves.'
          runbook_url: docs/runbook/alerts.md#holdfastreadsrejected
      - alert: HoldfastAuditEntriesDropped
        expr: increase(holdfast_audit_dropped_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: The stored audit log has a gap.
          description: '{{ $labels.instance }} dropped audit entries because its queue was full.'
          runbook_url: docs/runbook/alerts.md#holdfastauditentriesdropped
      - alert: HoldfastFilesRunOut
        expr: process_open_fds / process_max_fds > 0.8 and on (namespace, job, instance) holdfast_build_info
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A process is close to its file descriptor limit.
          description: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its limit.'
          runbook_url: docs/runbook/alerts.md#holdfastfilesrunout
      - alert: HoldfastCertificateEnds
        expr: holdfast_certificate_ends_timestamp_seconds - time() < 7 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A TLS certificate expires within a week.
          description: The {{ $labels.listener }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}.
          runbook_url: docs/runbook/alerts.md#holdfastcertificateends
      - alert: HoldfastCertificateEnds
        expr: holdfast_certificate_ends_timestamp_seconds - time() < 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A TLS certificate expires within a day.
          description: The {{ $labels.listener }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}.
          runbook_url: docs/runbook/alerts.md#holdfastcertificateends
      - alert: HoldfastReleasesMixed
        expr: count by (namespace, job) (count by (namespace, job, version) (holdfast_build_info)) > 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Two releases have been running side by side for an hour.
          description: An upgrade of {{ $labels.job }} may be stuck.
          runbook_url: docs/runbook/alerts.md#holdfastreleasesmixed
      - alert: HoldfastConfigurationsDiffer
        expr: |-
          max by (namespace, job) (holdfast_config_version)
            - min by (namespace, job) (holdfast_config_version) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Nodes are serving different configuration versions.
          description: Some processes of {{ $labels.job }} are {{ $value }} versions behind.
          runbook_url: docs/runbook/alerts.md#holdfastconfigurationsdiffer
      - alert: HoldfastRevocationsStale
        expr: holdfast_config_behind_seconds > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A node cannot read revocations.
          description: The node {{ $labels.instance }} may accept revoked tokens and keys.
          runbook_url: docs/runbook/alerts.md#holdfastrevocationsstale
  - name: holdfast-watchdog
    rules:
      - alert: HoldfastWatchdog
        expr: vector(1)
        labels: {severity: none}
        annotations:
          summary: Always fires, to prove that alert delivery works.
          description: Route it to an external dead man's switch that notifies you when it stops.
          runbook_url: docs/runbook/alerts.md#holdfastwatchdog
