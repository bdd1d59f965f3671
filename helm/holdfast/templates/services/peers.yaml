{{/* The DNS names by which nodes find each other. They must resolve before the nodes are ready. */}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "holdfast.name" . }}-peers
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "holdfast.selector" . | nindent 4 }}
    app.kubernetes.io/component: node
  ports:
    - {name: peer, port: 7083, targetPort: 7083}
