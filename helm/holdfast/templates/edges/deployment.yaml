{{- if .Values.edges.enabled }}
{{- $name := include "holdfast.name" . }}
{{- $pod := dict "root" . "pool" "edges" "component" "edge" }}
{{- $edges := .Values.edges }}
{{- $doors := dict "public" 7080 "ops" 7082 }}
{{- $folders := include "holdfast.folders" (dict "root" . "doors" $doors) | fromYaml }}
{{- $_ := set $folders "peer" (include "holdfast.edgePeerSecret" .) }}
{{- $outbound := dict "root" . "extra" $edges }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-edge
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  {{- if not $edges.autoscaling.enabled }}
  replicas: {{ $edges.replicas }}
  {{- end }}
  # A new pod is ready before an old one stops.
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector:
    matchLabels:
      {{- include "holdfast.selector" . | nindent 6 }}
      pool: edges
  template:
    metadata: {{- include "holdfast.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ add .Values.stop.deadline 10 }}
      {{- include "holdfast.place" $pod | nindent 6 }}
      containers:
        - name: holdfast
          {{- include "holdfast.container" . | nindent 10 }}
          args: [serve, --role=edge]
          env:
            {{- include "holdfast.env.common" (dict "root" . "doors" $doors "without" "^(store|listen.staff|search|export|decision_log|encryption|files)[.]") | trim | nindent 12 }}
            {{- include "holdfast.env" (list "cluster.join" (printf "%s:7083" (include "holdfast.peers" .))) | trim | nindent 12 }}
            {{- with include "holdfast.outbound.env" $outbound | trim }}{{ . | nindent 12 }}{{ end }}
          {{- with $edges.extraEnvFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            {{- range $door, $port := $doors }}
            - {name: {{ $door }}, containerPort: {{ $port }}}
            {{- end }}
          {{- include "holdfast.probes" . | nindent 10 }}
          resources: {{- toYaml $edges.resources | nindent 12 }}
          volumeMounts:
            # Holds only addresses.json.
            - {name: data, mountPath: /var/lib/holdfast}
            {{- with include "holdfast.mounts" $folders | trim }}{{ . | nindent 12 }}{{ end }}
            {{- with include "holdfast.outbound.mounts" $outbound | trim }}{{ . | nindent 12 }}{{ end }}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 1Mi}
        {{- with include "holdfast.volumes" $folders | trim }}{{ . | nindent 8 }}{{ end }}
        {{- with include "holdfast.outbound.volumes" $outbound | trim }}{{ . | nindent 8 }}{{ end }}
{{- end }}
