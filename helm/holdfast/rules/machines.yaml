# Alerts for each machine of docs/runbook/three-machines.md, from prometheus-node-exporter and its systemd
# collector. The chart does not install them.
groups:
  - name: holdfast-machines
    rules:
      - alert: HoldfastMachineDown
        expr: up{job="holdfast-machines"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A machine is down or not monitored.
          description: Prometheus cannot scrape the node exporter at {{ $labels.instance }}.
          runbook_url: docs/runbook/alerts.md#holdfastmachinedown
      - alert: HoldfastMachineUnitDown
        # The range finds a service that keeps restarting. A disabled timer has no series at all.
        expr: |-
          min_over_time(
            node_systemd_unit_state{job="holdfast-machines", state="active", name=~"(cassandra|haproxy|keepalived).service"}[5m]
          ) == 0
          or label_replace(
            up{job="holdfast-machines"} == 1
            unless on (job, instance) node_systemd_unit_state{state="active", name="holdfast-backup.timer"} == 1,
            "name", "holdfast-backup.timer", "", ""
          )
          or label_replace(
            up{job="holdfast-machines"} == 1
            unless on (job, instance) node_systemd_unit_state{state="active", name="holdfast-repair.timer"} == 1,
            "name", "holdfast-repair.timer", "", ""
          )
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A service or timer is not running on one machine.
          description: '{{ $labels.name }} is stopped or keeps restarting on {{ $labels.instance }}.'
          runbook_url: docs/runbook/alerts.md#holdfastmachineunitdown
      - alert: HoldfastMachineTaskFailed
        expr: node_systemd_unit_state{job="holdfast-machines", state="failed", name=~"holdfast-(backup|repair).service"} == 1
        labels: {severity: warning}
        annotations:
          summary: A machine's backup or repair has failed.
          description: The last run of {{ $labels.name }} failed on {{ $labels.instance }}.
          runbook_url: docs/runbook/alerts.md#holdfastmachinetaskfailed
      - alert: HoldfastMachineDiskLow
        expr: |-
          node_filesystem_avail_bytes{job="holdfast-machines", mountpoint=~"/|/var(/.*)?"}
            / node_filesystem_size_bytes < 0.15
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A machine's disk is nearly full.
          description: '{{ $value | humanizePercentage }} of {{ $labels.mountpoint }} is free on {{ $labels.instance }}.'
          runbook_url: docs/runbook/alerts.md#holdfastmachinedisklow
