{{/*
The spec of a pod that runs `holdfast drill` with `args`. `claim` is the volume for its reports, if any. The
nodes inject the faults themselves when an admin's key requests it, so the pod needs no Kubernetes permissions.
*/}}
{{- define "holdfast.drill" -}}
{{- $values := .root.Values.drill -}}
{{- $folders := dict "drill" (include "holdfast.drillSecret" .root) -}}
{{- include "holdfast.pod" .root }}
{{- with include "holdfast.place" . }}{{ . | nindent 0 }}{{ end }}
restartPolicy: Never
containers:
  - name: drill
    {{- include "holdfast.container" .root | nindent 4 }}
    args:
      - drill
      {{- toYaml .args | nindent 6 }}
      - --yes
      {{- with $values.most }}
      - --most={{ int64 . }}
      {{- end }}
      - --ops=http://{{ include "holdfast.name" .root }}-ops:7082
      - --key-file=/etc/holdfast/drill/key
      {{- with $values.operator }}
      - {{ print "--operator=" . | quote }}
      {{- end }}
      {{- if .claim }}
      - --report=/var/lib/holdfast-drills
      - --keep={{ $values.reports.keep | default 52 | int }}
      {{- else }}
      - --report=/tmp/drill
      {{- end }}
    env:
      # Without a password, the drill adds its own agents.
      - name: HOLDFAST_DRILL_PASSWORD
        valueFrom: {secretKeyRef: {name: {{ quote $folders.drill }}, key: password, optional: true}}
    resources:
      requests: {cpu: 100m, memory: 64Mi}
      limits: {memory: 512Mi}
    volumeMounts:
      {{- include "holdfast.mounts" $folders | trim | nindent 6 }}
      - {name: tmp, mountPath: /tmp}
      {{- if .claim }}
      - {name: reports, mountPath: /var/lib/holdfast-drills}
      {{- end }}
volumes:
  {{- include "holdfast.volumes" $folders | trim | nindent 2 }}
  - name: tmp
    emptyDir: {sizeLimit: 256Mi}
  {{- with .claim }}
  - name: reports
    persistentVolumeClaim: {claimName: {{ quote . }}}
  {{- end }}
{{- end }}

{{/* Whether the canary adds itself to the configuration, which needs an editable console: "true" or nothing. */}}
{{- define "holdfast.canary.setsUp" -}}
{{- if and (.Values.canary).enabled (not (has (toString (.Values.admin).console) (list "read-only" "off" "false"))) }}true{{ end -}}
{{- end }}
