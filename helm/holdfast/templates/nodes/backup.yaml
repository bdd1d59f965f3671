{{/* Runs the operator's backup container between `holdfast store backup begin` and `end`. */}}
{{- define "holdfast.backupStep" -}}
{{- $root := .root -}}
name: {{ first .args }}
{{ include "holdfast.container" $root }}
args: {{ concat (list "store" "backup") .args (list "--key-file=/etc/holdfast/backup/key") | toJson }}
env:
  - name: HOLDFAST_OPS_URL
    value: {{ $root.Values.backup.opsUrl | default (printf "http://%s-ops.%s.svc:7082" (include "holdfast.name" $root) $root.Release.Namespace) | quote }}
  {{- with include "holdfast.outbound.env" (dict "root" $root "extra" dict) | trim }}{{ . | nindent 2 }}{{ end }}
resources:
  requests: {cpu: 10m, memory: 32Mi}
  limits: {memory: 128Mi}
volumeMounts:
  {{- include "holdfast.mounts" (dict "backup" "") | trim | nindent 2 }}
  {{- with include "holdfast.outbound.mounts" (dict "root" $root "extra" dict) | trim }}{{ . | nindent 2 }}{{ end }}
{{- end }}

{{- if (.Values.backup).enabled }}
{{- $backup := .Values.backup }}
{{- $minutes := $backup.timeoutMinutes | default 120 | int }}
{{- $pod := dict "root" . "pool" "jobs" "component" "backup" }}
{{- $spec := include "holdfast.pod" . | fromYaml }}
{{- with $backup.serviceAccountName }}
{{- $_ := set (set $spec "serviceAccountName" .) "automountServiceAccountToken" true }}
{{- end }}
{{- $tool := set (pick (include "holdfast.container" . | fromYaml) "securityContext") "name" "backup" }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "holdfast.name" . | trunc 45 | trimSuffix "-" }}-backup
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  schedule: {{ $backup.schedule | default "0 2 * * *" | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    {{- with .Values.commonLabels }}
    metadata:
      labels: {{- toYaml . | nindent 8 }}
    {{- end }}
    spec:
      backoffLimit: 1
      activeDeadlineSeconds: {{ mul $minutes 60 }}
      template:
        metadata: {{- include "holdfast.podMetadata" $pod | nindent 10 }}
        spec:
          {{- toYaml $spec | nindent 10 }}
          {{- with include "holdfast.place" $pod }}{{ . | nindent 10 }}{{ end }}
          restartPolicy: Never
          initContainers:
            - {{- include "holdfast.backupStep" (dict "root" . "args" (list "begin" (printf "--expires=%dm" $minutes))) | nindent 14 }}
            - {{- mergeOverwrite $tool ($backup.container | default dict) | toYaml | nindent 14 }}
          containers:
            - {{- include "holdfast.backupStep" (dict "root" . "args" (list "end")) | nindent 14 }}
          volumes:
            {{- include "holdfast.volumes" (dict "backup" $backup.secretName) | trim | nindent 12 }}
            {{- with include "holdfast.outbound.volumes" (dict "root" . "extra" $backup) | trim }}{{ . | nindent 12 }}{{ end }}
{{- end }}
