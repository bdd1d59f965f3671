# Loads the chart's dashboards into the Grafana in compose.yaml.
apiVersion: 1
providers:
  - {name: Holdfast, type: file, options: {path: /etc/holdfast/dashboards}}
