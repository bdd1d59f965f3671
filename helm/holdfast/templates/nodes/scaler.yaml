{{/* Autoscales learners and edges. Voters are never autoscaled, because they form the Raft quorum. */}}
{{- range $pool, $is := dict "learners" (list "StatefulSet" "-learner") "edges" (list "Deployment" "-edge") }}
{{- $values := index $.Values $pool }}
{{- if and $values.enabled $values.autoscaling.enabled }}
{{- $name := printf "%s%s" (include "holdfast.name" $) (index $is 1) }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "holdfast.labels" $ | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: {{ index $is 0 }}, name: {{ $name }}}
  minReplicas: {{ $values.autoscaling.min }}
  maxReplicas: {{ $values.autoscaling.max }}
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: {{ $values.autoscaling.cpu }}}}
  behavior:
    # Removing a pod makes its clients reconnect, so scale down slowly and one pod at a time.
    scaleDown:
      stabilizationWindowSeconds: 600
      policies: [{type: Pods, value: 1, periodSeconds: 120}]
{{- end }}
{{- end }}
