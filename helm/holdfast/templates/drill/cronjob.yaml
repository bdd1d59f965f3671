{{/*
Runs failover drills, on a schedule or on demand. The nodes inject the faults themselves when an admin's key
requests it, so this pod needs no Kubernetes permissions.
*/}}
{{- if .Values.drill.enabled }}
{{- $name := include "holdfast.name" . }}
{{- $pod := dict "root" . "pool" "jobs" "component" "drill" }}
{{- $folders := dict "drill" .Values.drill.secretName }}
{{- $claim := (.Values.drill.reports).existingClaim }}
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
        spec:
          {{- include "holdfast.pod" . | nindent 10 }}
          {{- with include "holdfast.place" $pod }}{{ . | nindent 10 }}{{ end }}
          restartPolicy: Never
          containers:
            - name: drill
              {{- include "holdfast.container" . | nindent 14 }}
              args:
                - drill
                {{- range .Values.drill.scenarios }}
                - {{ . }}
                {{- end }}
                - --yes
                - --rounds={{ .Values.drill.rounds }}
                {{- with .Values.drill.most }}
                - --most={{ int64 . }}
                {{- end }}
                - --ops=http://{{ $name }}-ops:7082
                - --key-file=/etc/holdfast/drill/key
                - --password-file=/etc/holdfast/drill/password
                {{- with .Values.drill.operator }}
                - {{ print "--operator=" . | quote }}
                {{- end }}
                {{- if $claim }}
                - --report=/var/lib/holdfast-drills
                - --keep={{ .Values.drill.reports.keep | default 52 | int }}
                {{- else }}
                - --report=/tmp/drill
                {{- end }}
              resources:
                requests: {cpu: 100m, memory: 64Mi}
                limits: {memory: 512Mi}
              volumeMounts:
                {{- include "holdfast.mounts" $folders | trim | nindent 16 }}
                - {name: tmp, mountPath: /tmp}
                {{- if $claim }}
                - {name: reports, mountPath: /var/lib/holdfast-drills}
                {{- end }}
          volumes:
            {{- include "holdfast.volumes" $folders | trim | nindent 12 }}
            - name: tmp
              emptyDir: {sizeLimit: 256Mi}
            {{- with $claim }}
            - name: reports
              persistentVolumeClaim: {claimName: {{ quote . }}}
            {{- end }}
{{- end }}
