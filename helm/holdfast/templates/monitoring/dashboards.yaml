{{/* Each file of dashboards/ as a ConfigMap, which Grafana's sidecar finds by its label. */}}
{{- $monitoring := include "holdfast.monitoring" . | fromJson }}
{{- if $monitoring.dashboards.enabled }}
{{- range $path, $_ := .Files.Glob "dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "holdfast.name" $ }}-dashboard-{{ base $path | trimSuffix ".json" }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "holdfast.labelsWith" (list $ $monitoring.dashboards.labels) | nindent 4 }}
  {{- include "holdfast.annotations" (list $ $monitoring.dashboards.annotations) }}
data:
  {{ base $path }}: {{ $.Files.Get $path | toJson }}
{{- end }}
{{- end }}
