{{/*
The password of the demo's agents. A store keeps the first password that it gets, so the Secret outlives
upgrades, rollbacks and the release.
*/}}
{{- if and (include "holdfast.demo" .) (not .Values.center.passwordSecretName) }}
{{- $name := include "holdfast.demoSecret" . }}
{{- $password := ((lookup "v1" "Secret" .Release.Namespace $name).data).password | default "" | b64dec | default (randAlphaNum 24) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $ (dict "helm.sh/resource-policy" "keep")) }}
data:
  password: {{ b64enc $password | quote }}
  # For `helm test`.
  agents: {{ printf "ann %s\nben %s\n" $password $password | b64enc | quote }}
{{- end }}
