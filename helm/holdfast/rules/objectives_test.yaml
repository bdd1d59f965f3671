# A month's budget that is used too fast is told; what is promised, and what is an accident, is not.
# promtool would evaluate the groups in random order. This is the slowest order that Prometheus can choose:
# alerts see what was recorded a minute ago.
group_eval_order: [holdfast-slo-alerts, holdfast-slo-slow, holdfast-slo-quick]
rule_files: [objectives.yaml]
evaluation_interval: 1m
tests:
  - name: two in a hundred sends are to be repeated; one in two thousand is promised; an accident in a quiet night
    interval: 1m
    input_series:
      - {series: 'holdfast_send_seconds_count{job="bad", outcome="ok"}', values: 0+980x90}
      - {series: 'holdfast_send_seconds_count{job="bad", outcome="unknown"}', values: 0+20x90}
      - {series: 'holdfast_send_seconds_count{job="good", outcome="ok"}', values: 0+1999x90}
      - {series: 'holdfast_send_seconds_count{job="good", outcome="unknown"}', values: 0+1x90}
      - {series: 'holdfast_send_seconds_count{job="good", drill="true", outcome="unknown"}', values: 0+500x90}
      - {series: 'holdfast_send_seconds_count{job="good", outcome="refused"}', values: 0+500x90}
      - {series: 'holdfast_send_seconds_count{job="night", outcome="ok"}', values: 0+1x90}
      - {series: 'holdfast_send_seconds_count{job="night", outcome="failed"}', values: 0+0x80 10+0x10}
    promql_expr_test:
      - expr: round(holdfast:slo_errors:ratio_rate1h{slo="sends", job!="night"}, 1e-6)
        eval_time: 85m
        exp_samples:
          - {labels: '{slo="sends", job="bad"}', value: 0.02}
          - {labels: '{slo="sends", job="good"}', value: 0.0005}
      - expr: round(holdfast:slo_burn:rate1h{slo="sends", job!="night"}, 1e-3)
        eval_time: 85m
        exp_samples:
          - {labels: '{slo="sends", job="bad"}', value: 20}
          - {labels: '{slo="sends", job="good"}', value: 0.5}
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 85m
        exp_samples:
          - {labels: '{alertname="HoldfastSendsNotAcknowledged", severity="critical", job="bad"}', value: 1}
    alert_rule_test:
      - alertname: HoldfastSendsNotAcknowledged
        eval_time: 85m
        exp_alerts:
          - exp_labels: {severity: critical, slo: sends, job: bad}
            exp_annotations:
              summary: Sends are failing and clients have to retry them.
              description: bad recently missed the objective for 2% of events; the 30-day error budget is 0.1%.
              runbook_url: docs/runbook/alerts.md#holdfastsendsnotacknowledged
  - name: the trouble has ended, and so has the call
    interval: 1m
    input_series:
      - {series: 'holdfast_send_seconds_count{job="bad", outcome="ok"}', values: 0+980x60 59800+1000x30}
      - {series: 'holdfast_send_seconds_count{job="bad", outcome="unknown"}', values: 0+20x60 1200+0x30}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 59m
        exp_samples: [{labels: '{alertname="HoldfastSendsNotAcknowledged", severity="critical"}', value: 1}]
      - expr: holdfast:slo_errors:ratio_rate5m{slo="sends"}
        eval_time: 75m
        exp_samples: [{labels: 'holdfast:slo_errors:ratio_rate5m{slo="sends", job="bad"}', value: 0}]
  - name: a machine hung in a cluster that is minutes old; in another, nothing goes since its third minute
    interval: 10s
    input_series:
      - {series: 'holdfast_send_seconds_count{job="hung", outcome="ok"}', values: 0+500x60}
      - {series: 'holdfast_send_seconds_count{job="hung", outcome="unknown"}', values: 0+0x18 200+0x41}
      - {series: 'holdfast_send_seconds_count{job="dead", outcome="ok"}', values: 0+500x18 9000+0x42}
      - {series: 'holdfast_send_seconds_count{job="dead", outcome="unknown"}', values: 0+0x18 0+500x42}
    promql_expr_test:
      # Of what is known it is far more than the 0.6 % at which somebody is woken.
      - expr: holdfast:slo_errors:ratio_rate6h{slo="sends", job="hung"} > bool 0.006
        eval_time: 5m
        exp_samples: [{labels: '{slo="sends", job="hung"}', value: 1}]
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="HoldfastSendsNotAcknowledged", severity="critical", job="dead"}', value: 1}
      - expr: ALERTS{job="hung"}
        eval_time: 9m
        exp_samples: []
  - name: one in ten acknowledgements takes longer than half a second, and one in a thousand
    interval: 1m
    input_series:
      - {series: 'holdfast_send_seconds_count{job="bad", outcome="ok"}', values: 0+1000x90}
      - {series: 'holdfast_send_seconds_bucket{job="bad", outcome="ok", le="0.5"}', values: 0+900x90}
      - {series: 'holdfast_send_seconds_count{job="good", outcome="ok"}', values: 0+1000x90}
      - {series: 'holdfast_send_seconds_bucket{job="good", outcome="ok", le="0.5"}', values: 0+999x90}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 85m
        exp_samples:
          - {labels: '{alertname="HoldfastSendsSlow", severity="critical", job="bad"}', value: 1}
  - name: two survivors needed two seconds to take over, and two half a second; nobody is woken
    interval: 1m
    input_series:
      - {series: 'holdfast_takeover_seconds_count{job="bad", phase="read"}', values: 0+0x30 2+0x30}
      - {series: 'holdfast_takeover_seconds_bucket{job="bad", phase="read", le="1"}', values: 0+0x60}
      - {series: 'holdfast_takeover_seconds_count{job="good", drill="true", phase="read"}', values: 0+0x30 2+0x30}
      - {series: 'holdfast_takeover_seconds_count{job="good", phase="read"}', values: 0+0x30 2+0x30}
      # As releases of Prometheus from 3.0 on write the bound.
      - {series: 'holdfast_takeover_seconds_bucket{job="good", phase="read", le="1.0"}', values: 0+0x30 2+0x30}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing"})
        eval_time: 33m
        exp_samples:
          - {labels: '{alertname="HoldfastTakeoversSlow", severity="warning", job="bad"}', value: 1}
  - name: half of the customers wait for long or give up, and one in twenty
    interval: 1m
    input_series:
      - {series: 'holdfast_queue_wait_seconds_count{job="bad", outcome="answered"}', values: 0+7x90}
      - {series: 'holdfast_queue_wait_seconds_count{job="bad", outcome="abandoned"}', values: 0+3x90}
      - {series: 'holdfast_queue_wait_seconds_bucket{job="bad", outcome="answered", le="60"}', values: 0+5x90}
      - {series: 'holdfast_queue_wait_seconds_count{job="good", outcome="answered"}', values: 0+20x90}
      - {series: 'holdfast_queue_wait_seconds_bucket{job="good", outcome="answered", le="60"}', values: 0+19x90}
    promql_expr_test:
      - expr: count by (alertname, severity, job) (ALERTS{alertstate="firing"})
        eval_time: 85m
        exp_samples:
          - {labels: '{alertname="HoldfastCustomersWaitLong", severity="warning", job="bad"}', value: 1}
