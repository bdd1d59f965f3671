{{- if .Values.networkPolicy.enabled }}
{{- $canary := dict "podSelector" (dict "matchLabels" (include "holdfast.podSelector" (dict "root" . "pool" "jobs" "component" "canary") | fromYaml)) }}
{{- $exists := dict "node" true "edge" .Values.edges.enabled "canary" (.Values.canary).enabled }}
{{- range $component, $doors := dict "node" (list "public" "staff" "ops") "edge" (list "public" "ops") "canary" (list "ops") }}
{{- $egress := and (ne $component "canary") $.Values.networkPolicy.egress | default dict }}
{{- if get $exists $component }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "holdfast.name" $ }}-{{ $component }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "holdfast.labels" $ | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  podSelector:
    matchLabels:
      {{- include "holdfast.selector" $ | nindent 6 }}
      app.kubernetes.io/component: {{ $component }}
  policyTypes: [Ingress{{ if $egress.enabled }}, Egress{{ end }}]
  ingress:
    {{- range $door := $doors }}
    - ports: [{port: {{ . }}}]
      {{- with index $.Values.networkPolicy . }}
      from: {{- and $exists.canary (ne $door "staff") | empty | ternary . (append . $canary) | toYaml | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- if eq $component "node" }}
    - ports: [{port: 7083}]
      from:
        {{- range list "node" "edge" }}
        - podSelector:
            matchLabels:
              {{- include "holdfast.selector" $ | nindent 14 }}
              app.kubernetes.io/component: {{ . }}
        {{- end }}
        {{- range ($.Values.site).cidrs }}
        - ipBlock: {cidr: {{ quote . }}}
        {{- end }}
    {{- end }}
  {{- if $egress.enabled }}
  egress:
    # Any address, because some clusters have a resolver on each machine. OpenShift's DNS pods listen on 5353.
    - ports:
        {{- range list 53 5353 }}
        - {port: {{ . }}, protocol: UDP}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
    - ports: [{port: 7083}]
      to:
        - podSelector:
            matchLabels:
              {{- include "holdfast.selector" $ | nindent 14 }}
              app.kubernetes.io/component: node
        {{- range ($.Values.site).cidrs }}
        - ipBlock: {cidr: {{ quote . }}}
        {{- end }}
    {{- with index $egress (printf "%ss" $component) }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
