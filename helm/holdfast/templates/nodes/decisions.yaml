{{/* The decision log of the embedded store. A restore rolls back the store's volume, so the log has its own. */}}
{{- if eq (include "holdfast.decisionLog" .) "claim" }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "holdfast.name" . }}-decision-log
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $ (dict "helm.sh/resource-policy" "keep")) }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.nodes.persistence.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources: {requests: {storage: {{ (.Values.decisionLog).size | default "1Gi" }}}}
{{- end }}
