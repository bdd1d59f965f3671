{{/* Runs failover drills, on a schedule or on demand. */}}
{{- if .Values.drill.enabled }}
{{- $name := include "holdfast.name" . }}
{{- $args := append .Values.drill.scenarios (printf "--rounds=%d" (int .Values.drill.rounds)) }}
{{- $pod := dict "root" . "pool" "jobs" "component" "drill" "args" $args "claim" (.Values.drill.reports).existingClaim }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-drill
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  schedule: {{ .Values.drill.schedule | default "0 0 1 1 *" | quote }}
  # Without a schedule, it runs only when it is started by hand.
  suspend: {{ empty .Values.drill.schedule }}
  concurrencyPolicy: Forbid
  # A missed run is skipped, so that a drill never starts at an unexpected time.
  startingDeadlineSeconds: 60
  jobTemplate:
    {{- with .Values.commonLabels }}
    metadata:
      labels: {{- toYaml . | nindent 8 }}
    {{- end }}
    spec:
      # A failed drill needs investigation, not a retry.
      backoffLimit: 0
      template:
        metadata: {{- include "holdfast.podMetadata" $pod | nindent 10 }}
        spec: {{- include "holdfast.drill" $pod | nindent 10 }}
{{- end }}
