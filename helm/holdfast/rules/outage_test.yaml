# HoldfastAbsent, at the manual's scrape interval. The last good scrape is at 1m.
rule_files: [alerts.yaml]
evaluation_interval: 5s
tests:
  - name: a total outage pages within a minute, with the cluster's labels
    interval: 15s
    input_series:
      - {series: 'holdfast_ready{namespace="a",job="dead",instance="1"}', values: 1+0x4 stale}
      - {series: 'holdfast_ready{namespace="a",job="dead",instance="2"}', values: 1+0x4 stale}
      - {series: 'holdfast_ready{namespace="b",job="dead",instance="1"}', values: 1+0x40}
      - {series: 'holdfast_ready{job="one-left",instance="1"}', values: 1+0x4 stale}
      - {series: 'holdfast_ready{job="one-left",instance="2"}', values: 1+0x40}
      - {series: 'holdfast_ready{job="missed-scrape"}', values: 1+0x4 stale 1+0x35}
      - {series: 'holdfast_ready{job="only-edges",instance="node"}', values: 1+0x4 stale}
      - {series: 'holdfast_ready{job="only-edges",instance="edge"}', values: 1+0x4 0+0x35}
      - {series: 'holdfast_edge_nodes_heard{job="only-edges",instance="edge"}', values: 1+0x4 0+0x35}
      - {series: 'holdfast_ready{namespace="east",job="sites"}', values: 1+0x4 stale}
      - {series: 'holdfast_round_trip_limit_microseconds{namespace="east",job="sites"}', values: 9+0x4 stale}
      - {series: 'holdfast_ready{namespace="west",job="sites"}', values: 1+0x40}
      - {series: 'holdfast_round_trip_limit_microseconds{namespace="west",job="sites"}', values: 9+0x40}
    promql_expr_test:
      - expr: &absent count by (namespace, job) (ALERTS{alertname="HoldfastAbsent", alertstate="firing"})
        eval_time: 1m30s
        exp_samples: []
      - expr: *absent
        eval_time: 1m45s
        exp_samples: &outages
          - {labels: '{namespace="a", job="dead"}', value: 1}
          - {labels: '{job="only-edges"}', value: 1}
      - expr: *absent
        eval_time: 10m
        exp_samples: *outages
  - name: the only cluster pages once, until a node returns
    interval: 15s
    input_series:
      - {series: 'holdfast_ready{job="holdfast"}', values: 1+0x4 stale _x6 1+0x4}
    promql_expr_test:
      - expr: *absent
        eval_time: 1m45s
        exp_samples:
          - {labels: '{job="holdfast"}', value: 1}
      - expr: *absent
        eval_time: 3m15s
        exp_samples: []
