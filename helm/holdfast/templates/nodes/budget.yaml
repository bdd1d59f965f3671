{{/*
Allows one pod of a pool to be evicted at a time, so that voluntary disruptions never cost a quorum. A
pool with a single pod gets no budget, which would block the drain of its machine forever.
*/}}
{{- $pools := dict }}
{{- if gt (int (include "holdfast.replicas" .)) 1 }}{{ $_ := set $pools "nodes" "" }}{{ end }}
{{- if .Values.learners.enabled }}{{ $_ := set $pools "learners" "-learner" }}{{ end }}
{{- if .Values.edges.enabled }}{{ $_ := set $pools "edges" "-edge" }}{{ end }}
{{- if (.Values.trial).enabled }}{{ $_ := set $pools "cassandra" "-cassandra" }}{{ end }}
{{- range $pool, $end := $pools }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "holdfast.name" $ }}{{ $end }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "holdfast.labels" $ | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  maxUnavailable: 1
  # A pod that is not ready must not block the drain of its machine.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "holdfast.selector" $ | nindent 6 }}
      pool: {{ $pool }}
{{- end }}
