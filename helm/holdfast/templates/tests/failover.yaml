{{/* Kills a node of a trial during conversations. The Pod remains, because its log has the drill's summary. */}}
{{- if and .Values.tests.enabled (.Values.trial).enabled .Values.drill.enabled }}
{{- $pod := dict "root" . "pool" "jobs" "component" "test" "args" (list "kill" "--window=5") }}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-weight" "1" "helm.sh/hook-delete-policy" "before-hook-creation" }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "holdfast.name" . }}-test-failover
  namespace: {{ .Release.Namespace }}
  {{- $own := include "holdfast.annotations" (list $ $hook) | fromYaml }}
  {{- include "holdfast.podMetadata" (merge (dict "labels" (include "holdfast.labels" . | fromYaml)) $own $pod) | nindent 2 }}
spec: {{- include "holdfast.drill" $pod | nindent 2 }}
{{- end }}
