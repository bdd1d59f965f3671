# Service level objectives (SLOs) and error budget burn-rate alerts.
# Generated from xtask/src/dashboards/slo.rs by `cargo xtask dashboards write`.
groups:
  - name: holdfast-slo-quick
    rules:
      - record: holdfast:slo_errors:ratio_rate5m
        labels: {slo: sends}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[5m]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome!="refused"}[5m]))
      - record: holdfast:slo_errors:ratio_rate30m
        labels: {slo: sends}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[30m]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome!="refused"}[30m]))
      - record: holdfast:slo_errors:ratio_rate1h
        labels: {slo: sends}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[1h]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome!="refused"}[1h]))
      - record: holdfast:slo_errors:increase1h
        labels: {slo: sends}
        expr: |-
          sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome!="refused"}[1h]))
            - sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome="ok"}[1h]))
      - record: holdfast:slo_known:ratio1h
        labels: {slo: sends}
        expr: |-
          count_over_time(holdfast:slo_errors:ratio_rate5m{slo="sends"}[1h:60s]) / 60
      - record: holdfast:slo_errors:ratio_rate2h
        labels: {slo: sends}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[2h]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome!="refused"}[2h]))
      - record: holdfast:slo_errors:ratio_rate6h
        labels: {slo: sends}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[6h]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome!="refused"}[6h]))
      - record: holdfast:slo_errors:increase6h
        labels: {slo: sends}
        expr: |-
          sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome!="refused"}[6h]))
            - sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome="ok"}[6h]))
      - record: holdfast:slo_known:ratio6h
        labels: {slo: sends}
        expr: |-
          count_over_time(holdfast:slo_errors:ratio_rate5m{slo="sends"}[6h:360s]) / 60
      - record: holdfast:slo_errors:ratio_rate5m
        labels: {slo: latency}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[5m]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[5m]))
      - record: holdfast:slo_errors:ratio_rate30m
        labels: {slo: latency}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[30m]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[30m]))
      - record: holdfast:slo_errors:ratio_rate1h
        labels: {slo: latency}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[1h]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[1h]))
      - record: holdfast:slo_errors:increase1h
        labels: {slo: latency}
        expr: |-
          sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome="ok"}[1h]))
            - sum by (namespace, job) (increase(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[1h]))
      - record: holdfast:slo_known:ratio1h
        labels: {slo: latency}
        expr: |-
          count_over_time(holdfast:slo_errors:ratio_rate5m{slo="latency"}[1h:60s]) / 60
      - record: holdfast:slo_errors:ratio_rate2h
        labels: {slo: latency}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[2h]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[2h]))
      - record: holdfast:slo_errors:ratio_rate6h
        labels: {slo: latency}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[6h]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[6h]))
      - record: holdfast:slo_errors:increase6h
        labels: {slo: latency}
        expr: |-
          sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome="ok"}[6h]))
            - sum by (namespace, job) (increase(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[6h]))
      - record: holdfast:slo_known:ratio6h
        labels: {slo: latency}
        expr: |-
          count_over_time(holdfast:slo_errors:ratio_rate5m{slo="latency"}[6h:360s]) / 60
      - record: holdfast:slo_errors:ratio_rate5m
        labels: {slo: takeover}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[5m]))
            / sum by (namespace, job) (rate(holdfast_takeover_seconds_count{drill="", phase="read"}[5m]))
      - record: holdfast:slo_errors:ratio_rate30m
        labels: {slo: takeover}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[30m]))
            / sum by (namespace, job) (rate(holdfast_takeover_seconds_count{drill="", phase="read"}[30m]))
      - record: holdfast:slo_errors:ratio_rate1h
        labels: {slo: takeover}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[1h]))
            / sum by (namespace, job) (rate(holdfast_takeover_seconds_count{drill="", phase="read"}[1h]))
      - record: holdfast:slo_errors:increase1h
        labels: {slo: takeover}
        expr: |-
          sum by (namespace, job) (increase(holdfast_takeover_seconds_count{drill="", phase="read"}[1h]))
            - sum by (namespace, job) (increase(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[1h]))
      - record: holdfast:slo_errors:ratio_rate2h
        labels: {slo: takeover}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[2h]))
            / sum by (namespace, job) (rate(holdfast_takeover_seconds_count{drill="", phase="read"}[2h]))
      - record: holdfast:slo_errors:ratio_rate6h
        labels: {slo: takeover}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[6h]))
            / sum by (namespace, job) (rate(holdfast_takeover_seconds_count{drill="", phase="read"}[6h]))
      - record: holdfast:slo_errors:increase6h
        labels: {slo: takeover}
        expr: |-
          sum by (namespace, job) (increase(holdfast_takeover_seconds_count{drill="", phase="read"}[6h]))
            - sum by (namespace, job) (increase(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[6h]))
      - record: holdfast:slo_errors:ratio_rate5m
        labels: {slo: queue}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[5m]))
            / sum by (namespace, job) (rate(holdfast_queue_wait_seconds_count{queue!="drill"}[5m]))
      - record: holdfast:slo_errors:ratio_rate30m
        labels: {slo: queue}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[30m]))
            / sum by (namespace, job) (rate(holdfast_queue_wait_seconds_count{queue!="drill"}[30m]))
      - record: holdfast:slo_errors:ratio_rate1h
        labels: {slo: queue}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[1h]))
            / sum by (namespace, job) (rate(holdfast_queue_wait_seconds_count{queue!="drill"}[1h]))
      - record: holdfast:slo_errors:increase1h
        labels: {slo: queue}
        expr: |-
          sum by (namespace, job) (increase(holdfast_queue_wait_seconds_count{queue!="drill"}[1h]))
            - sum by (namespace, job) (increase(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[1h]))
      - record: holdfast:slo_errors:ratio_rate2h
        labels: {slo: queue}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[2h]))
            / sum by (namespace, job) (rate(holdfast_queue_wait_seconds_count{queue!="drill"}[2h]))
      - record: holdfast:slo_errors:ratio_rate6h
        labels: {slo: queue}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[6h]))
            / sum by (namespace, job) (rate(holdfast_queue_wait_seconds_count{queue!="drill"}[6h]))
      - record: holdfast:slo_errors:increase6h
        labels: {slo: queue}
        expr: |-
          sum by (namespace, job) (increase(holdfast_queue_wait_seconds_count{queue!="drill"}[6h]))
            - sum by (namespace, job) (increase(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[6h]))
  - name: holdfast-slo-slow
    interval: 2m
    rules:
      - record: holdfast:slo_errors:ratio_rate1d
        labels: {slo: sends}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[1d]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome!="refused"}[1d]))
      - record: holdfast:slo_errors:increase1d
        labels: {slo: sends}
        expr: |-
          sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome!="refused"}[1d]))
            - sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome="ok"}[1d]))
      - record: holdfast:slo_known:ratio1d
        labels: {slo: sends}
        expr: |-
          count_over_time(holdfast:slo_errors:ratio_rate5m{slo="sends"}[1d:1440s]) / 60
      - record: holdfast:slo_errors:ratio_rate3d
        labels: {slo: sends}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[3d]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome!="refused"}[3d]))
      - record: holdfast:slo_errors:increase3d
        labels: {slo: sends}
        expr: |-
          sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome!="refused"}[3d]))
            - sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome="ok"}[3d]))
      - record: holdfast:slo_known:ratio3d
        labels: {slo: sends}
        expr: |-
          count_over_time(holdfast:slo_errors:ratio_rate5m{slo="sends"}[3d:4320s]) / 60
      - record: holdfast:slo_errors:ratio_rate30d
        labels: {slo: sends}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[30d]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome!="refused"}[30d]))
      - record: holdfast:slo_errors:ratio_rate1d
        labels: {slo: latency}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[1d]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[1d]))
      - record: holdfast:slo_errors:increase1d
        labels: {slo: latency}
        expr: |-
          sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome="ok"}[1d]))
            - sum by (namespace, job) (increase(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[1d]))
      - record: holdfast:slo_known:ratio1d
        labels: {slo: latency}
        expr: |-
          count_over_time(holdfast:slo_errors:ratio_rate5m{slo="latency"}[1d:1440s]) / 60
      - record: holdfast:slo_errors:ratio_rate3d
        labels: {slo: latency}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[3d]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[3d]))
      - record: holdfast:slo_errors:increase3d
        labels: {slo: latency}
        expr: |-
          sum by (namespace, job) (increase(holdfast_send_seconds_count{drill="", outcome="ok"}[3d]))
            - sum by (namespace, job) (increase(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[3d]))
      - record: holdfast:slo_known:ratio3d
        labels: {slo: latency}
        expr: |-
          count_over_time(holdfast:slo_errors:ratio_rate5m{slo="latency"}[3d:4320s]) / 60
      - record: holdfast:slo_errors:ratio_rate30d
        labels: {slo: latency}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_send_seconds_bucket{drill="", outcome="ok", le="0.5"}[30d]))
            / sum by (namespace, job) (rate(holdfast_send_seconds_count{drill="", outcome="ok"}[30d]))
      - record: holdfast:slo_errors:ratio_rate1d
        labels: {slo: takeover}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[1d]))
            / sum by (namespace, job) (rate(holdfast_takeover_seconds_count{drill="", phase="read"}[1d]))
      - record: holdfast:slo_errors:increase1d
        labels: {slo: takeover}
        expr: |-
          sum by (namespace, job) (increase(holdfast_takeover_seconds_count{drill="", phase="read"}[1d]))
            - sum by (namespace, job) (increase(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[1d]))
      - record: holdfast:slo_errors:ratio_rate3d
        labels: {slo: takeover}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[3d]))
            / sum by (namespace, job) (rate(holdfast_takeover_seconds_count{drill="", phase="read"}[3d]))
      - record: holdfast:slo_errors:increase3d
        labels: {slo: takeover}
        expr: |-
          sum by (namespace, job) (increase(holdfast_takeover_seconds_count{drill="", phase="read"}[3d]))
            - sum by (namespace, job) (increase(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[3d]))
      - record: holdfast:slo_errors:ratio_rate30d
        labels: {slo: takeover}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}[30d]))
            / sum by (namespace, job) (rate(holdfast_takeover_seconds_count{drill="", phase="read"}[30d]))
      - record: holdfast:slo_errors:ratio_rate1d
        labels: {slo: queue}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[1d]))
            / sum by (namespace, job) (rate(holdfast_queue_wait_seconds_count{queue!="drill"}[1d]))
      - record: holdfast:slo_errors:increase1d
        labels: {slo: queue}
        expr: |-
          sum by (namespace, job) (increase(holdfast_queue_wait_seconds_count{queue!="drill"}[1d]))
            - sum by (namespace, job) (increase(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[1d]))
      - record: holdfast:slo_errors:ratio_rate3d
        labels: {slo: queue}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[3d]))
            / sum by (namespace, job) (rate(holdfast_queue_wait_seconds_count{queue!="drill"}[3d]))
      - record: holdfast:slo_errors:increase3d
        labels: {slo: queue}
        expr: |-
          sum by (namespace, job) (increase(holdfast_queue_wait_seconds_count{queue!="drill"}[3d]))
            - sum by (namespace, job) (increase(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[3d]))
      - record: holdfast:slo_errors:ratio_rate30d
        labels: {slo: queue}
        expr: |-
          1 - sum by (namespace, job) (rate(holdfast_queue_wait_seconds_bucket{queue!="drill", outcome="answered", le=~"60|60.0"}[30d]))
            / sum by (namespace, job) (rate(holdfast_queue_wait_seconds_count{queue!="drill"}[30d]))
  - name: holdfast-slo-alerts
    rules:
      - record: holdfast:slo_burn:rate1h
        labels: {slo: sends}
        expr: |-
          holdfast:slo_errors:ratio_rate1h{slo="sends"} / 0.001
      - record: holdfast:slo_budget:left30d
        labels: {slo: sends}
        expr: |-
          1 - holdfast:slo_errors:ratio_rate30d{slo="sends"} / 0.001
      - alert: HoldfastSendsNotAcknowledged
        expr: |-
          (holdfast:slo_errors:ratio_rate5m{slo="sends"} > 0.0144
            and holdfast:slo_errors:ratio_rate1h{slo="sends"} * holdfast:slo_known:ratio1h{slo="sends"} > 0.0144
            and holdfast:slo_errors:increase1h{slo="sends"} > 20)
          or
          (holdfast:slo_errors:ratio_rate30m{slo="sends"} > 0.006
            and holdfast:slo_errors:ratio_rate6h{slo="sends"} * holdfast:slo_known:ratio6h{slo="sends"} > 0.006
            and holdfast:slo_errors:increase6h{slo="sends"} > 20)
        for: 1m
        labels: {severity: critical, slo: sends}
        annotations:
          summary: Sends are failing and clients have to retry them.
          description: '{{ $labels.job }} recently missed the objective for {{ $value | humanizePercentage }} of events; the 30-day error budget is 0.1%.'
          runbook_url: docs/runbook/alerts.md#holdfastsendsnotacknowledged
      - alert: HoldfastSendsNotAcknowledged
        expr: |-
          (holdfast:slo_errors:ratio_rate2h{slo="sends"} > 0.003
            and holdfast:slo_errors:ratio_rate1d{slo="sends"} * holdfast:slo_known:ratio1d{slo="sends"} > 0.003
            and holdfast:slo_errors:increase1d{slo="sends"} > 20)
          or
          (holdfast:slo_errors:ratio_rate6h{slo="sends"} > 0.001
            and holdfast:slo_errors:ratio_rate3d{slo="sends"} * holdfast:slo_known:ratio3d{slo="sends"} > 0.001
            and holdfast:slo_errors:increase3d{slo="sends"} > 20)
        for: 1m
        labels: {severity: warning, slo: sends}
        annotations:
          summary: Sends are failing and clients have to retry them.
          description: '{{ $labels.job }} recently missed the objective for {{ $value | humanizePercentage }} of events; the 30-day error budget is 0.1%.'
          runbook_url: docs/runbook/alerts.md#holdfastsendsnotacknowledged
      - record: holdfast:slo_burn:rate1h
        labels: {slo: latency}
        expr: |-
          holdfast:slo_errors:ratio_rate1h{slo="latency"} / 0.005
      - record: holdfast:slo_budget:left30d
        labels: {slo: latency}
        expr: |-
          1 - holdfast:slo_errors:ratio_rate30d{slo="latency"} / 0.005
      - alert: HoldfastSendsSlow
        expr: |-
          (holdfast:slo_errors:ratio_rate5m{slo="latency"} > 0.072
            and holdfast:slo_errors:ratio_rate1h{slo="latency"} * holdfast:slo_known:ratio1h{slo="latency"} > 0.072
            and holdfast:slo_errors:increase1h{slo="latency"} > 20)
          or
          (holdfast:slo_errors:ratio_rate30m{slo="latency"} > 0.03
            and holdfast:slo_errors:ratio_rate6h{slo="latency"} * holdfast:slo_known:ratio6h{slo="latency"} > 0.03
            and holdfast:slo_errors:increase6h{slo="latency"} > 20)
        for: 1m
        labels: {severity: critical, slo: latency}
        annotations:
          summary: Acknowledgements take longer than half a second.
          description: '{{ $labels.job }} recently missed the objective for {{ $value | humanizePercentage }} of events; the 30-day error budget is 0.5%.'
          runbook_url: docs/runbook/alerts.md#holdfastsendsslow
      - alert: HoldfastSendsSlow
        expr: |-
          (holdfast:slo_errors:ratio_rate2h{slo="latency"} > 0.015
            and holdfast:slo_errors:ratio_rate1d{slo="latency"} * holdfast:slo_known:ratio1d{slo="latency"} > 0.015
            and holdfast:slo_errors:increase1d{slo="latency"} > 20)
          or
          (holdfast:slo_errors:ratio_rate6h{slo="latency"} > 0.005
            and holdfast:slo_errors:ratio_rate3d{slo="latency"} * holdfast:slo_known:ratio3d{slo="latency"} > 0.005
            and holdfast:slo_errors:increase3d{slo="latency"} > 20)
        for: 1m
        labels: {severity: warning, slo: latency}
        annotations:
          summary: Acknowledgements take longer than half a second.
          description: '{{ $labels.job }} recently missed the objective for {{ $value | humanizePercentage }} of events; the 30-day error budget is 0.5%.'
          runbook_url: docs/runbook/alerts.md#holdfastsendsslow
      - record: holdfast:slo_burn:rate1h
        labels: {slo: takeover}
        expr: |-
          holdfast:slo_errors:ratio_rate1h{slo="takeover"} / 0.05
      - record: holdfast:slo_budget:left30d
        labels: {slo: takeover}
        expr: |-
          1 - holdfast:slo_errors:ratio_rate30d{slo="takeover"} / 0.05
      - alert: HoldfastTakeoversSlow
        expr: |-
          (holdfast:slo_errors:ratio_rate5m{slo="takeover"} > 0.72
            and holdfast:slo_errors:ratio_rate1h{slo="takeover"} > 0.72
            and holdfast:slo_errors:increase1h{slo="takeover"} > 0)
          or
          (holdfast:slo_errors:ratio_rate30m{slo="takeover"} > 0.3
            and holdfast:slo_errors:ratio_rate6h{slo="takeover"} > 0.3
            and holdfast:slo_errors:increase6h{slo="takeover"} > 0)
          or
          (holdfast:slo_errors:ratio_rate2h{slo="takeover"} > 0.15
            and holdfast:slo_errors:ratio_rate1d{slo="takeover"} > 0.15
            and holdfast:slo_errors:increase1d{slo="takeover"} > 0)
          or
          (holdfast:slo_errors:ratio_rate6h{slo="takeover"} > 0.05
            and holdfast:slo_errors:ratio_rate3d{slo="takeover"} > 0.05
            and holdfast:slo_errors:increase3d{slo="takeover"} > 0)
        labels: {severity: warning, slo: takeover}
        annotations:
          summary: Failovers take longer than one second.
          description: '{{ $labels.job }} recently missed the objective for {{ $value | humanizePercentage }} of events; the 30-day error budget is 5%.'
          runbook_url: docs/runbook/alerts.md#holdfasttakeoversslow
      - record: holdfast:slo_burn:rate1h
        labels: {slo: queue}
        expr: |-
          holdfast:slo_errors:ratio_rate1h{slo="queue"} / 0.1
      - record: holdfast:slo_budget:left30d
        labels: {slo: queue}
        expr: |-
          1 - holdfast:slo_errors:ratio_rate30d{slo="queue"} / 0.1
      - alert: HoldfastCustomersWaitLong
        expr: |-
          (holdfast:slo_errors:ratio_rate30m{slo="queue"} > 0.6
            and holdfast:slo_errors:ratio_rate6h{slo="queue"} > 0.6
            and holdfast:slo_errors:increase6h{slo="queue"} > 5)
          or
          (holdfast:slo_errors:ratio_rate2h{slo="queue"} > 0.3
            and holdfast:slo_errors:ratio_rate1d{slo="queue"} > 0.3
            and holdfast:slo_errors:increase1d{slo="queue"} > 5)
          or
          (holdfast:slo_errors:ratio_rate6h{slo="queue"} > 0.1
            and holdfast:slo_errors:ratio_rate3d{slo="queue"} > 0.1
            and holdfast:slo_errors:increase3d{slo="queue"} > 5)
        labels: {severity: warning, slo: queue}
        annotations:
          summary: Customers wait more than a minute for an agent, or abandon the queue.
          description: '{{ $labels.job }} recently missed the objective for {{ $value | humanizePercentage }} of events; the 30-day error budget is 10%.'
          runbook_url: docs/runbook/alerts.md#holdfastcustomerswaitlong
