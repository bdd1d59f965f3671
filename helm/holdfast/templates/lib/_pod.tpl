{{/* The parts that all pods share. Every pod meets the Pod Security standard "restricted". */}}

{{/*
A copy of the podSecurityContext defaults in values.yaml. `helm upgrade --reuse-values` from 0.4.0 or earlier
does not read the new values.yaml, so this template must supply the defaults.
*/}}
{{- define "holdfast.podSecurity.default" -}}
runAsNonRoot: true
runAsUser: 65532
runAsGroup: 65532
fsGroup: 65532
fsGroupChangePolicy: OnRootMismatch
seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "holdfast.podSecurity" -}}
{{- $given := .Values.podSecurityContext | default dict -}}
{{- $hasDefaults := or (hasKey $given "fsGroupChangePolicy") (hasKey $given "runAsNonRoot") -}}
{{- $context := $hasDefaults | ternary (dict) (include "holdfast.podSecurity.default" . | fromYaml) -}}
{{- range $key, $value := $given }}{{ $_ := set $context $key $value }}{{ end -}}
{{- include "holdfast.compact" $context -}}
{{- end }}

{{- define "holdfast.pod" -}}
automountServiceAccountToken: false
# Kubernetes would otherwise add variables for each Service, and those variables can look like settings.
enableServiceLinks: false
securityContext: {{- include "holdfast.podSecurity" . | nindent 2 }}
# Resolves the cluster's qualified names directly, instead of trying each search domain first.
dnsConfig: {options: [{name: ndots, value: "2"}]}
{{- $secrets := list }}
{{- $shared := (.Values.global).imagePullSecrets }}
{{- range concat (.Values.image.pullSecrets | default list) (kindIs "slice" $shared | ternary $shared (list)) }}
{{- $secrets = append $secrets (kindIs "map" . | ternary . (dict "name" .)) }}
{{- end }}
{{- with $secrets }}
imagePullSecrets: {{- uniq . | toYaml | nindent 2 }}
{{- end }}
{{- end }}

{{- define "holdfast.container" -}}
{{- $context := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
{{- $context = mergeOverwrite $context (.Values.containerSecurityContext | default dict) -}}
image: {{ include "holdfast.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- include "holdfast.compact" $context | nindent 2 }}
{{- end }}

{{/* The labels that select the pods of a `pool`. In the pool `jobs`, pods are selected by `component`. */}}
{{- define "holdfast.podSelector" -}}
{{ include "holdfast.selector" .root }}
{{ if eq .pool "jobs" }}app.kubernetes.io/component: {{ .component }}{{ else }}pool: {{ .pool }}{{ end }}
{{- end }}

{{/*
A pod's labels and annotations. The chart values for the pod's pool (nodes, edges or jobs) override the chart
values for all pods. The optional arguments `labels` and `annotations` add further entries.
*/}}
{{- define "holdfast.podMetadata" -}}
{{- $all := .root.Values -}}
{{- $pool := index $all .pool | default dict -}}
{{- $labels := set (include "holdfast.podSelector" . | fromYaml) "app.kubernetes.io/component" .component -}}
{{- range list .labels $all.commonLabels $all.podLabels $pool.podLabels }}{{ $labels = mergeOverwrite $labels (. | default dict) }}{{ end -}}
{{- $annotations := dict -}}
{{- range list $all.podAnnotations $pool.podAnnotations .annotations }}{{ $annotations = mergeOverwrite $annotations (. | default dict) }}{{ end -}}
labels: {{- toYaml $labels | nindent 2 }}
{{- with $annotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/*
The scheduling fields of a pod, if any. The chart values for the pod's pool override the chart values for all
pods.
*/}}
{{- define "holdfast.place" -}}
{{- $all := .root.Values -}}
{{- $pool := index $all .pool | default dict -}}
{{- /*
Jobs inherit only the tolerations of the `nodes` pool. Inheriting that pool's selector or affinity could leave
no machine on which a job can run.
*/ -}}
{{- $defaults := pick $all.nodes "tolerations" -}}
{{- if ne .pool "jobs" }}{{ $defaults = include "holdfast.spread" . | fromYaml }}{{ end -}}
{{- $fields := dict -}}
{{- range $key := list "nodeSelector" "tolerations" "affinity" "priorityClassName" "topologySpreadConstraints" -}}
{{- with coalesce (get $pool $key) (get $all $key) (get $defaults $key) }}{{ $_ := set $fields $key (deepCopy .) }}{{ end -}}
{{- end -}}
{{- range $fields.topologySpreadConstraints -}}
{{- if not (hasKey . "labelSelector") }}{{ $_ := set . "labelSelector" (dict "matchLabels" (include "holdfast.podSelector" $ | fromYaml)) }}{{ end -}}
{{- end -}}
{{- with $fields }}{{ toYaml . }}{{ end -}}
{{- end }}

{{/*
Spreads pods evenly over machines, and over zones if possible. `nodeTaintsPolicy: Honor` keeps the scheduler
from counting a tainted machine as an empty one.
*/}}
{{- define "holdfast.spread" -}}
topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor}
  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, nodeTaintsPolicy: Honor}
{{- end }}

{{/*
The startup and liveness probes pass whenever the process responds, even while the process is waiting for its
store or for other nodes. The readiness probe passes when the process can serve customers. A running node's
probes do not depend on Cassandra, because restarting the node would not fix a Cassandra outage.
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

{{/*
The volume mounts for secrets. The argument maps each folder under /etc/holdfast to the name of a Secret, to a
list of them, or to the `audience` of a service account token.
*/}}
{{- define "holdfast.mounts" -}}
{{- range $folder, $secret := . -}}
- {name: {{ $folder }}, mountPath: /etc/holdfast/{{ $folder }}, readOnly: true}
{{ end -}}
{{- end }}

{{- define "holdfast.volumes" -}}
{{- range $folder, $secret := . -}}
- name: {{ $folder }}
  {{- if kindIs "map" $secret }}
  projected:
    defaultMode: 0440
    sources:
      - serviceAccountToken: {path: token, audience: {{ quote $secret.audience }}, expirationSeconds: 3600}
  {{- else if kindIs "slice" $secret }}
  projected:
    defaultMode: 0440
    sources:
      {{- range $secret }}
      - secret: {name: {{ quote . }}}
      {{- end }}
  {{- else }}
  secret: {secretName: {{ quote $secret }}, defaultMode: 0440}
  {{- end }}
{{ end -}}
{{- end }}

{{/* The Secrets to mount for a process with the listeners `doors`, as a YAML map from folder to Secret. */}}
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

{{/* Whether nodes call the Kubernetes API to remove failed pods from the Services: "true" or nothing. */}}
{{- define "holdfast.dropsPods" -}}
{{- if and (eq .Values.store "cassandra") .Values.nodes.dropDeposed }}true{{ end -}}
{{- end }}

{{- define "holdfast.token.mount" -}}
- {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
{{- end }}

{{/* The token that Kubernetes would automount, for one pod only. */}}
{{- define "holdfast.token.volume" -}}
- name: account
  projected:
    defaultMode: 0440
    sources:
      - serviceAccountToken: {path: token, expirationSeconds: 3607}
      - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
      - downwardAPI: {items: [{path: namespace, fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}]}
{{- end }}

{{/* The ServiceAccount of nodes, or nothing if the nodes need no account. */}}
{{- define "holdfast.account" -}}
{{- if (.Values.serviceAccount).name -}}
{{ .Values.serviceAccount.name }}
{{- else if or (include "holdfast.dropsPods" .) (.Values.serviceAccount).annotations ((.Values.encryption).vault).role -}}
{{ include "holdfast.name" . }}-node
{{- end -}}
{{- end }}

{{/* The Secrets to mount for connecting to Cassandra, as a YAML map from folder to Secret. */}}
{{- define "holdfast.folders.cassandra" -}}
{{- with .secretName }}
cassandra: {{ . }}
{{- end -}}
{{- with (include "holdfast.cassandra" .root | fromJson).tls.secretName }}
cassandra-tls: {{ . }}
{{- end -}}
{{- end }}

{{/*
Where the decision log is: "bucket", "shared" (an existing claim), "claim" (the chart's own) or "data" (a
directory in each node's volume). A cluster's backup contains only Cassandra, so a restore leaves the nodes'
volumes alone; and Kubernetes would reject another volume claim template in an upgrade.
*/}}
{{- define "holdfast.decisionLog" -}}
{{- if hasPrefix "s3://" (((.Values.settings).decision_log).url | default "" | trim) }}bucket
{{- else if (.Values.decisionLog).existingClaim }}shared
{{- else if and (eq .Values.store "embedded") .Values.nodes.persistence.enabled }}claim
{{- else }}data
{{- end -}}
{{- end }}

{{- define "holdfast.decisionLog.mount" -}}
{{- $place := include "holdfast.decisionLog" . -}}
{{- if eq $place "data" -}}
- {name: data, subPath: decision-log, mountPath: /var/lib/holdfast-decisions}
{{- else if ne $place "bucket" -}}
- {name: decisions, mountPath: /var/lib/holdfast-decisions}
{{- end -}}
{{- end }}

{{- define "holdfast.decisionLog.volume" -}}
{{- if has (include "holdfast.decisionLog" .) (list "shared" "claim") -}}
- name: decisions
  persistentVolumeClaim: {claimName: {{ (.Values.decisionLog).existingClaim | default (printf "%s-decision-log" (include "holdfast.name" .)) }}}
{{- end -}}
{{- end }}
