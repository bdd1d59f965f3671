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
  {{- /* The API server's defaults are rendered too, because Argo CD reports their absence as a difference. */}}
  parentRefs:
    {{- range $.Values.gateway.parentRefs }}
    - {{ set (merge (dict) . (dict "kind" "Gateway")) "group" (dig "group" "gateway.networking.k8s.io" .) | toJson }}
    {{- end }}
  hostnames: {{- toYaml . | nindent 4 }}
  rules:
    - matches: [{path: {type: PathPrefix, value: /}}]
      backendRefs:
        - {group: "", kind: Service, name: {{ include "holdfast.name" $ }}-{{ $door }}, port: {{ $port }}, weight: 1}
      {{- with include "holdfast.compact" $timeouts | fromYaml }}
      timeouts: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- end }}
{{- end }}
