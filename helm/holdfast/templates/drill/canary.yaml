{{/* Holds conversations through the public address. Only the init container gets the admin's key. */}}
{{- if and (.Values.canary).enabled (not (.Values.restore).enabled) }}
{{- $name := include "holdfast.name" . }}
{{- $pod := dict "root" . "pool" "jobs" "component" "canary" }}
{{- $outbound := dict "root" . "extra" dict }}
{{- $folders := dict }}
{{- if include "holdfast.canary.setsUp" . }}{{ $_ := set $folders "drill" (include "holdfast.drillSecret" .) }}{{ end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-canary
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  replicas: 1
  # The first pod waits until the nodes are ready.
  progressDeadlineSeconds: 1800
  selector:
    matchLabels: {{- include "holdfast.podSelector" $pod | nindent 6 }}
  template:
    metadata: {{- include "holdfast.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      {{- with include "holdfast.place" $pod }}{{ . | nindent 6 }}{{ end }}
      {{- if $folders }}
      initContainers:
        {{- include "holdfast.wait" (list . (list (printf "%s-ops:7082" $name))) | nindent 8 }}
        - name: set-up
          {{- include "holdfast.container" . | nindent 10 }}
          args: [drill, --set-up, "--ops=http://{{ $name }}-ops:7082", --key-file=/etc/holdfast/drill/key]
          resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 128Mi}}
          volumeMounts: {{- include "holdfast.mounts" $folders | trim | nindent 12 }}
      {{- end }}
      containers:
        - name: canary
          {{- include "holdfast.container" . | nindent 10 }}
          args:
            - drill
            - --watch
            - {{ .Values.publicUrl | default (printf "http://%s-public.%s.svc.%s:7080" $name .Release.Namespace .Values.clusterDomain) | print "--url=" | quote }}
            - --listen=0.0.0.0:7083
          {{- with include "holdfast.outbound.env" $outbound | trim }}
          env: {{- . | nindent 12 }}
          {{- end }}
          # The Service for metrics finds the port by this name.
          ports: [{name: ops, containerPort: 7083}]
          readinessProbe: {httpGet: {path: /metrics, port: ops}}
          resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 128Mi}}
          {{- with include "holdfast.outbound.mounts" $outbound | trim }}
          volumeMounts: {{- . | nindent 12 }}
          {{- end }}
      {{- with print (include "holdfast.volumes" $folders) (include "holdfast.outbound.volumes" $outbound) | trim }}
      volumes: {{- . | nindent 8 }}
      {{- end }}
{{- end }}
