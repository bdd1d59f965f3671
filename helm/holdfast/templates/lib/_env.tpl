{{/*
Renders the process settings as environment variables, so that a change restarts only the affected pods.
*/}}

{{/* Renders one environment variable. Takes a list: the setting's dotted name, and its value. */}}
{{- define "holdfast.env" -}}
- name: HOLDFAST_{{ index . 0 | replace "." "__" | upper }}
  value: {{ index . 1 | toString | quote }}
{{ end }}

{{/*
Flattens the nested map `settings` into environment variables. Whole numbers are converted to integers,
because Helm reads all numbers as floats and would print a million as 1e+06.
*/}}
{{- define "holdfast.settings" -}}
{{- $path := .path -}}
{{- range $key, $value := .table -}}
{{- $at := printf "%s%s" $path $key -}}
{{- if kindIs "map" $value -}}
{{- include "holdfast.settings" (dict "path" (printf "%s." $at) "table" $value "without" $.without) -}}
{{- else if not (regexMatch $.without $at) -}}
{{- if kindIs "float64" $value }}{{ if eq $value (floor $value) }}{{ $value = int64 $value }}{{ end }}{{ end -}}
{{- include "holdfast.env" (list $at $value) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
The environment variables that nodes and edges share. `without` is a regular expression that matches the
settings to omit for this role.
*/}}
{{- define "holdfast.env.common" -}}
{{- $root := .root -}}
- name: HOLDFAST_NODE__NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
{{ if ($root.Values.site).name -}}
{{- include "holdfast.env" (list "node.zone" $root.Values.site.name) -}}
{{- include "holdfast.env" (list "cluster.round_trip" $root.Values.site.roundTrip) -}}
{{- else -}}
- name: HOLDFAST_NODE__ZONE
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
{{ end -}}
{{- include "holdfast.env" (list "store.directory" "/var/lib/holdfast") -}}
{{- include "holdfast.env" (list "cluster.name" (include "holdfast.cluster" $root)) -}}
{{- include "holdfast.env" (list "stop.notice" (printf "%ds" (int $root.Values.stop.notice))) -}}
{{- include "holdfast.env" (list "stop.deadline" (printf "%ds" (int $root.Values.stop.deadline))) -}}
{{- range $door, $port := .doors -}}
{{- include "holdfast.env" (list (printf "listen.%s.address" $door) (printf "[::]:%d" (int $port))) -}}
{{- if include "holdfast.doorSecret" (dict "root" $root "door" $door) -}}
{{- include "holdfast.env" (list (printf "listen.%s.tls_certificate" $door) (printf "/etc/holdfast/%s/tls.crt" $door)) -}}
{{- include "holdfast.env" (list (printf "listen.%s.tls_key" $door) (printf "/etc/holdfast/%s/tls.key" $door)) -}}
{{- end -}}
{{- end -}}
{{- if include "holdfast.mutual" $root -}}
{{- include "holdfast.env" (list "listen.peer.tls_certificate" "/etc/holdfast/peer/tls.crt") -}}
{{- include "holdfast.env" (list "listen.peer.tls_key" "/etc/holdfast/peer/tls.key") -}}
{{- include "holdfast.env" (list "listen.peer.tls_ca" "/etc/holdfast/peer/ca.crt") -}}
{{- include "holdfast.env" (list "listen.peer.tls_name" (include "holdfast.peerName" $root)) -}}
{{- end -}}
{{- if $root.Values.edges.enabled -}}
{{- include "holdfast.env" (list "cluster.edge_secret_file" "/etc/holdfast/edge/secret") -}}
{{- end -}}
{{- include "holdfast.settings" (dict "path" "" "table" $root.Values.settings "without" .without) -}}
{{- end }}

{{/* The connection to Apache Cassandra. The Secret `secretName` holds the user name and password. */}}
{{- define "holdfast.env.cassandra" -}}
{{- $cassandra := include "holdfast.cassandra" .root | fromJson -}}
{{- include "holdfast.env" (list "store.cassandra.contact_points" (join "," $cassandra.contactPoints)) -}}
{{- include "holdfast.env" (list "store.cassandra.datacenter" $cassandra.datacenter) -}}
{{- include "holdfast.env" (list "store.cassandra.keyspace" $cassandra.keyspace) -}}
{{- if .secretName -}}
- name: HOLDFAST_STORE__CASSANDRA__USERNAME
  valueFrom: {secretKeyRef: {name: {{ .secretName }}, key: username}}
{{ include "holdfast.env" (list "store.cassandra.password_file" "/etc/holdfast/cassandra/password") -}}
{{- end -}}
{{- if $cassandra.tls.secretName -}}
{{- include "holdfast.env" (list "store.cassandra.tls_ca" "/etc/holdfast/cassandra-tls/ca.crt") -}}
{{- include "holdfast.env" (list "store.cassandra.tls_verify_host" $cassandra.tls.verifyHost) -}}
{{- if $cassandra.tls.clientCertificate -}}
{{- include "holdfast.env" (list "store.cassandra.tls_certificate" "/etc/holdfast/cassandra-tls/tls.crt") -}}
{{- include "holdfast.env" (list "store.cassandra.tls_key" "/etc/holdfast/cassandra-tls/tls.key") -}}
{{- end -}}
{{- end -}}
{{- /* A demo serves no customers, so it accepts a Cassandra with default settings. */ -}}
{{- $isSet := hasKey (((.root.Values.settings).store).cassandra | default dict) "allow_unsynced_commitlog" -}}
{{- if and (include "holdfast.demo" .root) (not (.root.Values.trial).enabled) (not $isSet) -}}
{{- include "holdfast.env" (list "store.cassandra.allow_unsynced_commitlog" true) -}}
{{- end -}}
{{- end }}

{{/*
The cluster settings of a node. The settings list every pod that can be a Raft voter, including pods that do
not exist yet. Scaling therefore changes no environment variable and restarts no pod. One of the listed pods
bootstraps the cluster, only once.
*/}}
{{- define "holdfast.env.member" -}}
{{- $peers := include "holdfast.peers" . -}}
{{- with (.Values.site).name }}{{ $peers = get $.Values.site.peers . }}{{ end -}}
{{- $voters := include "holdfast.voters" . | fromYaml -}}
{{- include "holdfast.env" (list "listen.peer.address" "[::]:7083") -}}
- name: HOLDFAST_CLUSTER__IP
  valueFrom: {fieldRef: {fieldPath: status.podIP}}
{{ include "holdfast.env" (list "cluster.advertise" (printf "$(HOLDFAST_NODE__NAME).%s:7083" $peers)) -}}
{{- include "holdfast.env" (list "cluster.join" (values $voters | sortAlpha | join ",")) -}}
{{- include "holdfast.env" (list "cluster.voters" .Values.nodes.votes) -}}
{{- include "holdfast.env" (list "cluster.electorate" (keys $voters | sortAlpha | join ",")) -}}
{{- include "holdfast.env" (list "cluster.found" "once") -}}
{{- if .Values.nodes.dropDeposed -}}
{{- include "holdfast.env" (list "cluster.pods" true) -}}
{{- end -}}
{{- end }}

{{/* The decision log's settings: the key file of its bucket, or its shared directory. */}}
{{- define "holdfast.env.decisionLog" -}}
{{- if (.Values.decisionLog).secretName -}}
{{- include "holdfast.env" (list "decision_log.key_file" "/etc/holdfast/decision-log/key") -}}
{{- end -}}
{{- if (.Values.decisionLog).existingClaim -}}
{{- include "holdfast.env" (list "decision_log.url" "/var/lib/holdfast-decisions") -}}
{{- end -}}
{{- end }}

{{/* The key of an encrypted store. */}}
{{- define "holdfast.env.encryption" -}}
{{- $vault := (.Values.encryption).vault | default dict -}}
{{- if (.Values.encryption).secretName -}}
{{- include "holdfast.env" (list "encryption.key_file" "/etc/holdfast/encryption/key") -}}
{{- else if $vault.url -}}
{{- include "holdfast.env" (list "encryption.vault.url" $vault.url) -}}
{{- include "holdfast.env" (list "encryption.vault.key" $vault.key) -}}
{{- include "holdfast.env" (list "encryption.vault.token_file" ($vault.tokenFile | default "/etc/holdfast/encryption/token")) -}}
{{- with $vault.role }}{{ include "holdfast.env" (list "encryption.vault.role" .) }}{{ end -}}
{{- with $vault.namespace }}{{ include "holdfast.env" (list "encryption.vault.namespace" .) }}{{ end -}}
{{- end -}}
{{- end }}

{{/*
The folder to mount for encryption, as YAML. The folder holds the store's key, a Vault token, or the service
account's token.
*/}}
{{- define "holdfast.folders.encryption" -}}
{{- $vault := (.Values.encryption).vault | default dict -}}
{{- if $vault.role -}}
encryption: {audience: {{ $vault.audience | default "vault" | quote }}}
{{- else -}}
{{- with (.Values.encryption).secretName | default $vault.secretName }}encryption: {{ quote . }}{{ end -}}
{{- end -}}
{{- end }}
