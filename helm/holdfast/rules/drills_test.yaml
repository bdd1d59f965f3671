# The alerts about drills and the canary. The canary counts one conversation every ten seconds.
rule_files: [alerts.yaml]
evaluation_interval: 15s
tests:
  - name: a failed scenario alerts until it passes or is five weeks old, and only a cluster with drills is overdue
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="never"}', values: 1+0x15}
      - {series: 'holdfast_drill_passed{job="bad",scenario="kill"}', values: 0+0x15}
      - {series: 'holdfast_drill_finished_timestamp_seconds{job="bad",scenario="kill"}', values: 0+0x15}
      - {series: 'holdfast_drill_passed{job="bad",scenario="drain"}', values: 1+0x15}
      - {series: 'holdfast_drill_finished_timestamp_seconds{job="bad",scenario="drain"}', values: 0+0x15}
      - {series: 'holdfast_drill_passed{job="good",scenario="kill"}', values: 0+0x5 1+0x9}
      - {series: 'holdfast_drill_finished_timestamp_seconds{job="good",scenario="kill"}', values: 0+0x15}
      - {series: 'holdfast_drill_passed{job="good",scenario="flap"}', values: 0+0x15}
      - {series: 'holdfast_drill_finished_timestamp_seconds{job="good",scenario="flap"}', values: -3024000+0x15}
      - {series: 'holdfast_drill_passed{job="late",scenario="kill"}', values: 1+0x15}
      - {series: 'holdfast_drill_finished_timestamp_seconds{job="late",scenario="kill"}', values: -3024000+0x15}
    promql_expr_test:
      - expr: count by (alertname, severity, job, scenario) (ALERTS{alertstate="firing", alertname=~"HoldfastDrill.*"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="HoldfastDrillFailed", severity="warning", job="bad", scenario="kill"}', value: 1}
          - {labels: '{alertname="HoldfastDrillOverdue", severity="warning", job="late"}', value: 1}
  - name: the slowest page, when the last success comes just after the scrape at 2m, and the recovery
    interval: 30s
    input_series:
      - {series: 'holdfast_canary_conversations_total{job="bad",outcome="ok"}', values: 0+3x4 13+0x4 14+3x4}
      - {series: 'holdfast_canary_conversations_total{job="never-worked",outcome="ok"}', values: 0+0x14}
    promql_expr_test:
      - expr: &canary count by (severity, job) (ALERTS{alertstate="firing", alertname="HoldfastCanaryFailing"})
        eval_time: 3m30s
        exp_samples:
          - {labels: '{severity="critical", job="bad"}', value: 1}
          - {labels: '{severity="critical", job="never-worked"}', value: 1}
      - expr: *canary
        eval_time: 5m
        exp_samples:
          - {labels: '{severity="critical", job="never-worked"}', value: 1}
  - name: short interruptions never alert, and a canary that has gone or is not set up warns
    interval: 15s
    input_series:
      - {series: 'holdfast_canary_conversations_total{job="one-failure",outcome="ok"}', values: 0+1x8 8+1x60}
      - {series: 'holdfast_canary_conversations_total{job="one-failure",outcome="failed"}', values: 0+0x8 1+0x60}
      - {series: 'holdfast_canary_conversations_total{job="45-seconds",outcome="ok"}', values: 0+1x8 8 8 8+1x60}
      - {series: 'holdfast_canary_conversations_total{job="restarted",outcome="ok"}', values: 50+1x8 stale 0+1x60}
      - {series: 'holdfast_canary_conversations_total{job="scrape-gap",outcome="ok"}', values: 0+1x8 _x12 21+1x50}
      - {series: 'holdfast_canary_conversations_total{job="moved",instance="1",outcome="ok"}', values: 0+1x8 stale}
      - {series: 'holdfast_canary_conversations_total{job="moved",instance="2",outcome="ok"}', values: _x32 0+1x40}
      - {series: 'holdfast_canary_conversations_total{job="gone",outcome="ok"}', values: 0+1x8 stale}
      - {series: 'holdfast_canary_conversations_total{job="not-set-up",outcome="ok"}', values: 5+0x70}
      - {series: 'holdfast_canary_conversations_total{job="not-set-up",outcome="not_set_up"}', values: 0+1x70}
    promql_expr_test:
      - expr: count by (severity, job) (count_over_time(ALERTS{alertstate="firing", alertname="HoldfastCanaryFailing"}[1h]))
        eval_time: 14m
        exp_samples:
          - {labels: '{severity="warning", job="gone"}', value: 1}
          - {labels: '{severity="warning", job="not-set-up"}', value: 1}
