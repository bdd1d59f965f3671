rule_files: [machines.yaml]
evaluation_interval: 1m
tests:
  - name: one machine's backup and another's repair fail, while the other runs succeed
    interval: 1m
    input_series:
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="a",name="holdfast-backup.service",state="failed"}'
        values: 0 1 1
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="b",name="holdfast-backup.service",state="failed"}'
        values: 0 0 0
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="b",name="holdfast-repair.service",state="failed"}'
        values: 0 1 1
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="c",name="holdfast-backup.service",state="failed"}'
        values: 1 1 0
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="c",name="other.service",state="failed"}'
        values: 1 1 1
    promql_expr_test:
      - expr: count by (instance, name) (ALERTS{alertstate="firing", alertname="HoldfastMachineTaskFailed"})
        eval_time: 2m
        exp_samples:
          - {labels: '{instance="a", name="holdfast-backup.service"}', value: 1}
          - {labels: '{instance="b", name="holdfast-repair.service"}', value: 1}
  - name: a service is stopped, keeps restarting, or restarts once
    interval: 1m
    input_series:
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="a",name="haproxy.service",state="active"}'
        values: 0+0x12
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="b",name="cassandra.service",state="active"}'
        values: 0 1 1 0 1 1 0 1 1 0 1 1 1
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="c",name="cassandra.service",state="active"}'
        values: 1 0 0 1+0x9
    promql_expr_test:
      - expr: count by (instance, name) (ALERTS{alertstate="firing", alertname="HoldfastMachineUnitDown"})
        eval_time: 12m
        exp_samples:
          - {labels: '{instance="a", name="haproxy.service"}', value: 1}
          - {labels: '{instance="b", name="cassandra.service"}', value: 1}
  - name: a timer is stopped, or was never enabled
    interval: 1m
    input_series:
      - {series: 'up{job="holdfast-machines",instance="a"}', values: 1+0x12}
      - {series: 'up{job="holdfast-machines",instance="b"}', values: 1+0x12}
      - {series: 'up{job="holdfast-machines",instance="down"}', values: 0+0x12}
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="a",name="holdfast-backup.timer",state="active"}'
        values: 0+0x12
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="a",name="holdfast-repair.timer",state="active"}'
        values: 1+0x12
      - series: 'node_systemd_unit_state{job="holdfast-machines",instance="b",name="holdfast-backup.timer",state="active"}'
        values: 1+0x12
    promql_expr_test:
      - expr: count by (instance, name) (ALERTS{alertstate="firing", alertname="HoldfastMachineUnitDown"})
        eval_time: 12m
        exp_samples:
          - {labels: '{instance="a", name="holdfast-backup.timer"}', value: 1}
          - {labels: '{instance="b", name="holdfast-repair.timer"}', value: 1}
  - name: a machine is down
    interval: 1m
    input_series:
      - {series: 'up{job="holdfast-machines",instance="a"}', values: 0+0x6}
      - {series: 'up{job="holdfast-machines",instance="b"}', values: 1+0x6}
      - {series: 'up{job="other",instance="c"}', values: 0+0x6}
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertstate="firing", alertname="HoldfastMachineDown"})
        eval_time: 6m
        exp_samples:
          - {labels: '{instance="a"}', value: 1}
  - name: a disk with data is nearly full
    interval: 1m
    input_series:
      - series: 'node_filesystem_avail_bytes{job="holdfast-machines",instance="a",mountpoint="/var/backups"}'
        values: 14+0x20
      - series: 'node_filesystem_size_bytes{job="holdfast-machines",instance="a",mountpoint="/var/backups"}'
        values: 100+0x20
      - series: 'node_filesystem_avail_bytes{job="holdfast-machines",instance="b",mountpoint="/"}'
        values: 16+0x20
      - series: 'node_filesystem_size_bytes{job="holdfast-machines",instance="b",mountpoint="/"}'
        values: 100+0x20
      - series: 'node_filesystem_avail_bytes{job="holdfast-machines",instance="b",mountpoint="/boot"}'
        values: 1+0x20
      - series: 'node_filesystem_size_bytes{job="holdfast-machines",instance="b",mountpoint="/boot"}'
        values: 100+0x20
    promql_expr_test:
      - expr: count by (instance, mountpoint) (ALERTS{alertstate="firing", alertname="HoldfastMachineDiskLow"})
        eval_time: 16m
        exp_samples:
          - {labels: '{instance="a", mountpoint="/var/backups"}', value: 1}
