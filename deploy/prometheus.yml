# What the Prometheus of compose.yaml scrapes: all nodes as one job, and the rules of the Helm chart.
global: {evaluation_interval: 15s}
rule_files: ["/etc/prometheus/holdfast/alerts.yaml", "/etc/prometheus/holdfast/objectives.yaml"]
scrape_configs:
  - job_name: holdfast
    scrape_interval: 15s
    static_configs:
      - targets: ["n1:7082", "n2:7082", "n3:7082"]
        labels: {namespace: demo}
