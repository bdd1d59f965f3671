{{/* The trial's three Cassandra servers. Each has all data, so any one of them can fail. */}}
{{- define "holdfast.cassandra.yaml" -}}
cluster_name: holdfast
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
# With a fixed token, and as seeds, all servers can start at once. Each listens on its pod's address.
num_tokens: 1
initial_token: {{ quote .token }}
auto_bootstrap: false
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{seeds: {{ join "," .seeds | quote }}}]
data_file_directories: [/var/lib/cassandra/data]
{{- range list "commitlog" "hints" "saved_caches" "cdc_raw" }}
{{ . }}_directory: /var/lib/cassandra/{{ . }}
{{- end }}
commitlog_sync: group
commitlog_sync_group_window: 5ms
disk_failure_policy: die
commit_failure_policy: die
paxos_variant: v2
# No password is accepted or needed: both ports require a certificate of this release's CA.
{{- range $side, $switch := dict "server" "internode_encryption: all" "client" "enabled: true" }}
{{ $side }}_encryption_options:
  {{ $switch }}
  optional: false
  require_client_auth: true
  ssl_context_factory: {class_name: org.apache.cassandra.security.PEMBasedSslContextFactory}
  keystore: /etc/holdfast/tls/server.pem
  truststore: /etc/holdfast/tls/ca.crt
{{- end }}
{{- end }}

{{- if (.Values.trial).enabled }}
{{- $name := printf "%s-cassandra" (include "holdfast.name" .) }}
{{- $values := .Values.trial.cassandra }}
{{- $cassandra := include "holdfast.cassandra" . | fromJson }}
{{- $files := dict }}
{{- range $index, $token := list "-9223372036854775808" "-3074457345618258603" "3074457345618258602" }}
{{- $_ := set $files (printf "%s-%d.yaml" $name $index) (include "holdfast.cassandra.yaml" (dict "token" $token "seeds" $cassandra.contactPoints)) }}
{{- end }}
{{- $pod := dict "root" . "pool" "cassandra" "component" "cassandra" "annotations" (dict "checksum/config" (toJson $files | sha256sum)) }}
{{- $folders := dict "tls" $cassandra.tls.secretName }}
{{- /* The image's user is 999, and its entrypoint writes to /etc/cassandra, /tmp and /var/log/cassandra. */}}
{{- $spec := include "holdfast.pod" . | fromYaml }}
{{- range $id, $_ := pick $spec.securityContext "runAsUser" "runAsGroup" "fsGroup" }}{{ $_ := set $spec.securityContext $id 999 }}{{ end }}
{{- $container := set (include "holdfast.container" . | fromYaml) "image" $values.image }}
{{- $_ := set $container.securityContext "readOnlyRootFilesystem" false }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
data: {{- toYaml $files | nindent 2 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  clusterIP: None
  # The seeds' names must resolve before the servers are ready.
  publishNotReadyAddresses: true
  selector: {{- include "holdfast.podSelector" $pod | nindent 4 }}
  ports: [{name: cql, port: 9042}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  replicas: {{ len $files }}
  serviceName: {{ $name }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "holdfast.podSelector" $pod | nindent 6 }}
  template:
    metadata: {{- include "holdfast.podMetadata" $pod | nindent 6 }}
    spec:
      {{- toYaml $spec | nindent 6 }}
      {{- include "holdfast.place" $pod | nindent 6 }}
      containers:
        - name: cassandra
          {{- toYaml $container | nindent 10 }}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: MAX_HEAP_SIZE, value: {{ quote $values.heap }}}
            - name: JVM_EXTRA_OPTS
              value: -Dcassandra.config=file:///etc/holdfast/config/$(POD_NAME).yaml -Dcassandra.ring_delay_ms=5000
          ports: [{name: cql, containerPort: 9042}, {name: internode, containerPort: 7000}]
          # The second success gives the nodes time to connect before the next server may stop.
          readinessProbe: {tcpSocket: {port: cql}, periodSeconds: 3, successThreshold: 2}
          resources: {{- toYaml $values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/cassandra}
            - {name: config, mountPath: /etc/holdfast/config, readOnly: true}
            {{- include "holdfast.mounts" $folders | trim | nindent 12 }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        {{- include "holdfast.volumes" $folders | trim | nindent 8 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels: {{- include "holdfast.selector" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ $values.persistence.size }}}}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  podSelector:
    matchLabels: {{- include "holdfast.podSelector" $pod | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: cql}, {port: internode}]
      from: [{podSelector: {matchLabels: {{ include "holdfast.selector" . | fromYaml | toJson }}}}]
{{- end }}
{{- end }}
