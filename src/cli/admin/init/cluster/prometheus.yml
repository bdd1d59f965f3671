# Scrapes the three machines. The paths are relative to this file.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: ["holdfast/*.yaml"]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["localhost:9093"]

scrape_configs:
  - job_name: holdfast
    scheme: https
    tls_config: {ca_file: holdfast/ca.pem}
    static_configs:
      - targets: ["%A%:7082", "%B%:7082", "%C%:7082"]
  # prometheus-node-exporter. The rules in machines.yaml select this job by its name.
  - job_name: holdfast-machines
    static_configs:
      - targets: ["%A%:9100", "%B%:9100", "%C%:9100"]
