{{/* Runs `holdfast store restore` in place of the nodes. */}}
{{- if (.Values.restore).enabled }}
{{- $isCluster := eq .Values.store "cassandra" }}
{{- $cassandra := dict "root" . "secretName" .Values.cassandra.secretName }}
{{- $outbound := dict "root" . "extra" .Values }}
{{- $folders := dict }}
{{- $pod := dict "root" . "pool" "jobs" "component" "restore" }}
{{- if $isCluster }}{{ $folders = include "holdfast.folders.cassandra" $cassandra | fromYaml }}{{ end }}
{{- $folders = merge $folders (include "holdfast.folders.encryption" . | fromYaml) }}
{{- with (.Values.decisionLog).secretName }}{{ $_ := set $folders "decision-log" . }}{{ end }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "holdfast.name" . }}-restore
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  backoffLimit: 2
  template:
    metadata: {{- include "holdfast.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      {{- with include "holdfast.place" $pod }}{{ . | nindent 6 }}{{ end }}
      {{- with include "holdfast.account" . }}
      serviceAccountName: {{ . }}
      {{- end }}
      restartPolicy: Never
      containers:
        - name: restore
          {{- include "holdfast.container" . | nindent 10 }}
          args:
            - store
            - restore
            {{- with .Values.restore.backupStarted }}
            - --backup-started={{ . }}
            {{- end }}
            {{- if .Values.restore.withoutLog }}
            - --without-log
            {{- else if .Values.restore.incompleteLog }}
            - --incomplete-log
            {{- end }}
          env:
            {{- include "holdfast.env" (list "store.kind" .Values.store) | trim | nindent 12 }}
            {{- include "holdfast.env" (list "store.directory" "/var/lib/holdfast") | trim | nindent 12 }}
            {{- if $isCluster }}
            {{- include "holdfast.env.cassandra" $cassandra | trim | nindent 12 }}
            {{- end }}
            {{- with include "holdfast.settings" (dict "path" "" "table" (pick .Values.settings "decision_log" "store") "without" "^$") | trim }}{{ . | nindent 12 }}{{ end }}
            {{- with include "holdfast.env.encryption" . | trim }}{{ . | nindent 12 }}{{ end }}
            {{- with include "holdfast.env.decisionLog" . | trim }}{{ . | nindent 12 }}{{ end }}
            {{- with include "holdfast.outbound.env" $outbound | trim }}{{ . | nindent 12 }}{{ end }}
          {{- with .Values.extraEnvFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          resources: {{- toYaml .Values.nodes.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/holdfast}
            {{- with include "holdfast.decisionLog.mount" . }}{{ . | nindent 12 }}{{ end }}
            {{- with include "holdfast.mounts" $folders | trim }}{{ . | nindent 12 }}{{ end }}
            {{- with include "holdfast.outbound.mounts" $outbound | trim }}{{ . | nindent 12 }}{{ end }}
      volumes:
        - name: data
          {{- $readsLog := and (eq (include "holdfast.decisionLog" .) "data") .Values.nodes.persistence.enabled (not .Values.restore.withoutLog) }}
          {{- if and $isCluster (not $readsLog) }}
          emptyDir: {}
          {{- else }}
          persistentVolumeClaim: {claimName: data-{{ include "holdfast.name" . }}-{{ int .Values.restore.node }}}
          {{- end }}
        {{- with include "holdfast.decisionLog.volume" . }}{{ . | nindent 8 }}{{ end }}
        {{- with include "holdfast.volumes" $folders | trim }}{{ . | nindent 8 }}{{ end }}
        {{- with include "holdfast.outbound.volumes" $outbound | trim }}{{ . | nindent 8 }}{{ end }}
{{- end }}
