{{- if .Values.gateway.enabled }}
{{- /* An event stream is one long request, so the default is no request timeout. */}}
{{- $timeouts := hasKey .Values.gateway "timeouts" | ternary (.Values.gateway.timeouts | default dict) (dict "request" "0s") }}
{{- range $door, $port := dict "public" 7080 "staff" 7081 }}
{{- with (index $.Values.gateway $door).hostnames }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "holdfast.name" $ }}-{{ $door }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "holdfast.labels" $ | nindent 4 }}
  {{- include "holdfast.annotations" (list $ $.Values.gateway.annotations) }}
spec:
  parentRefs: {{- toYaml $.Values.gateway.parentRefs | nindent 4 }}
  hostnames: {{- toYaml . | nindent 4 }}
  rules:
    - backendRefs: [{name: {{ include "holdfast.name" $ }}-{{ $door }}, port: {{ $port }}}]
      {{- with include "holdfast.compact" $timeouts | fromYaml }}
      timeouts: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- end }}
{{- end }}
