{{- $monitoring := include "holdfast.monitoring" . | fromJson }}
{{- if $monitoring.serviceMonitor.enabled }}
{{- $name := include "holdfast.name" . }}
{{- $monitor := $monitoring.serviceMonitor }}
{{- $tls := include "holdfast.doorSecret" (dict "root" . "door" "ops") }}
# Includes pods that are not ready, whose metrics matter most.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
    door: metrics
  {{- include "holdfast.annotations" (list $) }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "holdfast.selector" . | nindent 4 }}
  ports:
    - {name: ops, port: 7082, targetPort: ops}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labelsWith" (list $ $monitor.labels) | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  jobLabel: app.kubernetes.io/instance
  selector:
    matchLabels:
      {{- include "holdfast.selector" . | nindent 6 }}
      door: metrics
  endpoints:
    - port: ops
      interval: {{ $monitor.interval }}
      {{- with $monitor.scrapeTimeout }}
      scrapeTimeout: {{ . }}
      {{- end }}
      {{- $relabelings := $monitor.relabelings | default list }}
      {{- if (.Values.site).name }}
      # The rules recognize the sites of one cluster by their common job.
      {{- $relabelings = prepend $relabelings (dict "action" "replace" "targetLabel" "job" "replacement" (include "holdfast.cluster" .)) }}
      {{- end }}
      {{- with $relabelings }}
      relabelings: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $monitor.metricRelabelings }}
      metricRelabelings: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if $tls }}
      scheme: https
      # The certificate has the listener's public name, not the pod's address.
      tlsConfig: {insecureSkipVerify: true}
      {{- end }}
{{- end }}
