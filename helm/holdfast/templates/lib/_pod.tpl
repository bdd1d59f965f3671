{{/* The parts that all pods share. They keep the Pod Security standard "restricted". */}}

{{- define "holdfast.pod" -}}
automountServiceAccountToken: false
# Else Kubernetes adds variables for each Service, which begin like settings.
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
# Names of this cluster are asked for as they are, not with each search domain first.
dnsConfig: {options: [{name: ndots, value: "2"}]}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
{{- range . }}
  - name: {{ . }}
{{- end }}
{{- end }}
{{- end }}

{{- define "holdfast.container" -}}
image: {{ include "holdfast.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* Where the pods of a pool may stand: evenly over machines, and over zones if that can be. */}}
{{- define "holdfast.place" -}}
{{- $pool := index .root.Values .pool -}}
topologySpreadConstraints:
  {{- range $key, $otherwise := dict "kubernetes.io/hostname" "DoNotSchedule" "topology.kubernetes.io/zone" "ScheduleAnyway" }}
  - maxSkew: 1
    topologyKey: {{ $key }}
    whenUnsatisfiable: {{ $otherwise }}
    # A machine that takes no pods does not count as an empty one.
    nodeTaintsPolicy: Honor
    labelSelector:
      matchLabels:
        {{- include "holdfast.selector" $.root | nindent 8 }}
        pool: {{ $.pool }}
  {{- end }}
{{- with $pool.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $pool.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $pool.affinity }}
affinity: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $pool.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- end }}

{{/*
Three questions. Started: does the process answer? It does while it waits for its store or for other nodes, for as long as that takes.
Live: does it still? Ready: can it take customers? None of them depends on Cassandra, whose loss no restart would mend.
*/}}
{{- define "holdfast.probes" -}}
{{- $scheme := empty (include "holdfast.doorSecret" (dict "root" . "door" "ops")) | ternary "HTTP" "HTTPS" -}}
startupProbe:
  httpGet: {path: /livez, port: ops, scheme: {{ $scheme }}}
  periodSeconds: 1
  failureThreshold: 120
livenessProbe:
  httpGet: {path: /livez, port: ops, scheme: {{ $scheme }}}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: {path: /readyz, port: ops, scheme: {{ $scheme }}}
  periodSeconds: 2
  timeoutSeconds: 2
  failureThreshold: 2
  successThreshold: {{ eq .Values.store "cassandra" | ternary 3 1 }}
{{- end }}

{{/* Files from Secrets, by the folder under /etc/holdfast that they lie in. `folders` is a map of folder and Secret. */}}
{{- define "holdfast.mounts" -}}
{{- range $folder, $secret := . -}}
- {name: {{ $folder }}, mountPath: /etc/holdfast/{{ $folder }}, readOnly: true}
{{ end -}}
{{- end }}

{{- define "holdfast.volumes" -}}
{{- range $folder, $secret := . -}}
- name: {{ $folder }}
  secret: {secretName: {{ quote $secret }}, defaultMode: 0440}
{{ end -}}
{{- end }}

{{/* The folders of a process with these doors, as YAML. */}}
{{- define "holdfast.folders" -}}
{{- $root := .root -}}
{{- range $door, $port := .doors -}}
{{- with include "holdfast.doorSecret" (dict "root" $root "door" $door) }}
{{ $door }}: {{ . }}
{{- end -}}
{{- end -}}
{{- if $root.Values.edges.enabled }}
edge: {{ $root.Values.edges.secretName }}
{{- end -}}
{{- end }}

{{/* Whether nodes call the API server to remove failed pods from the Services: "true" or nothing. */}}
{{- define "holdfast.dropsPods" -}}
{{- if and (eq .Values.store "cassandra") .Values.nodes.dropDeposed }}true{{ end -}}
{{- end }}

{{/* The ServiceAccount of nodes, or nothing if they need none. */}}
{{- define "holdfast.account" -}}
{{- if (.Values.serviceAccount).name -}}
{{ .Values.serviceAccount.name }}
{{- else if or (include "holdfast.dropsPods" .) (.Values.serviceAccount).annotations -}}
{{ include "holdfast.name" . }}-node
{{- end -}}
{{- end }}

{{/* The folders of whoever speaks to Cassandra. */}}
{{- define "holdfast.folders.cassandra" -}}
{{- with .secretName }}
cassandra: {{ . }}
{{- end -}}
{{- with .root.Values.cassandra.tls.secretName }}
cassandra-tls: {{ . }}
{{- end -}}
{{- end }}
