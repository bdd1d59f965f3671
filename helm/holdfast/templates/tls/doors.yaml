{{/* Certificates for the listeners that have host names and no existing Secret. */}}
{{- range $door := list "public" "staff" "ops" }}
{{- $tls := index $.Values.tls $door }}
{{- if and $tls.names (not $tls.secretName) }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "holdfast.name" $ }}-{{ $door }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "holdfast.labels" $ | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  secretName: {{ include "holdfast.doorSecret" (dict "root" $ "door" $door) }}
  dnsNames: {{- toYaml $tls.names | nindent 4 }}
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  issuerRef: {{- toYaml $.Values.tls.issuerRef | nindent 4 }}
{{- end }}
{{- end }}
