{{/* What a trial changes in the other objects. `--reuse-values` can leave `trial` and `canary` undefined. */}}

{{/* `cassandra` as JSON. A trial connects to its own servers. */}}
{{- define "holdfast.cassandra" -}}
{{- $cassandra := deepCopy .Values.cassandra -}}
{{- if (.Values.trial).enabled -}}
{{- $name := printf "%s-cassandra" (include "holdfast.name" .) -}}
{{- $servers := list -}}
{{- range until 3 }}{{ $servers = append $servers (printf "%s-%d.%s.%s.svc.%s" $name . $name $.Release.Namespace $.Values.clusterDomain) }}{{ end -}}
{{- /* The driver connects to pod addresses, which no certificate can name. */ -}}
{{- $_ := set $cassandra "tls" (dict "secretName" (printf "%s-tls" $name) "clientCertificate" true "verifyHost" false) -}}
{{- $cassandra = merge (dict "contactPoints" $servers "datacenter" "datacenter1" "replication" "datacenter1:3") $cassandra -}}
{{- end -}}
{{- toJson $cassandra -}}
{{- end }}

{{/* The Secret with the generated API key of a trial's demo, or nothing. */}}
{{- define "holdfast.trialKey" -}}
{{- if and (.Values.trial).enabled (include "holdfast.demo" .) }}{{ include "holdfast.name" . }}-keys{{ end -}}
{{- end }}

{{/* The Secret with the admin's API key for drills and the canary, or nothing. */}}
{{- define "holdfast.drillSecret" -}}
{{- .Values.drill.secretName | default (include "holdfast.trialKey" .) -}}
{{- end }}

{{/* An init container that waits for servers. Takes a list: the root context, and a list of HOST:PORT. */}}
{{- define "holdfast.wait" -}}
- name: wait
  {{- include "holdfast.container" (first .) | nindent 2 }}
  args: {{ concat (list "chart" "wait") (last .) | toJson }}
  resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 128Mi}}
{{- end }}

{{/*
Init containers that hold a trial's node back until the tables exist. A node would exit without them, and each
exit doubles the time that Kubernetes waits before it restarts that node after a later crash or drill.
*/}}
{{- define "holdfast.waitForSchema" -}}
{{- $store := dict "root" . "secretName" "" -}}
{{- include "holdfast.wait" (list . (list (printf "%s-cassandra:9042" (include "holdfast.name" .)))) }}
- name: schema
  {{- include "holdfast.container" . | nindent 2 }}
  args: [schema, check]
  env: {{- include "holdfast.env.cassandra" $store | trim | nindent 4 }}
  resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 256Mi}}
  volumeMounts: {{- include "holdfast.mounts" (include "holdfast.folders.cassandra" $store | fromYaml) | trim | nindent 4 }}
{{- end }}

{{/* Errors in `trial`, as a YAML list. */}}
{{- define "holdfast.checks.trial" -}}
{{- $found := list -}}
{{- if (.Values.trial).enabled -}}
{{- if or (ne .Values.store "cassandra") .Values.schema.hook .Values.cassandra.contactPoints .Values.cassandra.secretName (.Values.site).name -}}
{{- $found = append $found "trial: it runs its own Cassandra. Start from values-demo.yaml, and set neither site nor the cassandra values." -}}
{{- end -}}
{{- $name := include "holdfast.name" . -}}
{{- if and (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) (not (lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-cassandra" $name))) -}}
{{- $found = append $found "trial: this release has another store, which the trial would replace with an empty one. Upgrade with its previous values (--reuse-values), or first uninstall it and delete its volumes." -}}
{{- end -}}
{{- end -}}
{{- toYaml $found -}}
{{- end }}
