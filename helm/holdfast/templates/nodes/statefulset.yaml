{{/* Nodes and learners run the same process. Learners neither bootstrap the cluster nor vote. */}}
{{- include "holdfast.checks" . }}
{{- $doors := dict "public" 7080 "staff" 7081 "ops" 7082 }}
{{- $isCluster := eq .Values.store "cassandra" }}
{{- $pools := .Values.learners.enabled | ternary (list "nodes" "learners") (list "nodes") }}
{{- if (.Values.restore).enabled }}{{ $pools = list }}{{ end }}
{{- range $pool := $pools }}
{{- with $ }}
{{- $name := include "holdfast.name" . }}
{{- $pod := dict "root" . "pool" $pool "component" "node" }}
{{- $values := index .Values $pool }}
{{- $folders := include "holdfast.folders" (dict "root" . "doors" $doors) | fromYaml }}
{{- if $isCluster }}
{{- $folders = merge $folders (include "holdfast.folders.cassandra" (dict "root" . "secretName" .Values.cassandra.secretName) | fromYaml) }}
{{- end }}
{{- if include "holdfast.mutual" . }}{{ $_ := set $folders "peer" (include "holdfast.peerSecret" .) }}{{ end }}
{{- with .Values.center.secretName }}{{ $_ := set $folders "center" . }}{{ end }}
{{- with .Values.files.secretName }}{{ $_ := set $folders "files" . }}{{ end }}
{{- with (.Values.export).secretName }}{{ $_ := set $folders "export" . }}{{ end }}
{{- $folders = merge $folders (include "holdfast.folders.encryption" . | fromYaml) }}
{{- with (.Values.decisionLog).secretName }}{{ $_ := set $folders "decision-log" . }}{{ end }}
{{- with (.Values.secrets).secretName }}{{ $_ := set $folders "secrets" . }}{{ end }}
{{- if include "holdfast.trialKey" . }}{{ $_ := set $folders "secrets" (list (printf "%s-accounts" $name) $folders.secrets | compact) }}{{ end }}
{{- $indexes := and (eq $pool "nodes") (ne (toString (.Values.search).enabled) "false") }}
{{- $hasIndexVolume := and (eq $pool "nodes") ((.Values.search).persistence).enabled }}
{{- $outbound := dict "root" . "extra" .Values }}
{{- $extraVolumes := include "holdfast.outbound.volumes" $outbound | trim }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ eq $pool "nodes" | ternary $name (printf "%s-learner" $name) }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "holdfast.labels" . | nindent 4 }}
    pool: {{ $pool }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  {{- if eq $pool "nodes" }}
  replicas: {{ include "holdfast.replicas" . }}
  {{- else if not $values.autoscaling.enabled }}
  replicas: {{ $values.replicas }}
  {{- end }}
  serviceName: {{ $name }}-peers
  # Nodes wait for a quorum, so they must start in parallel. Learners leave one at a time.
  podManagementPolicy: {{ eq $pool "nodes" | ternary "Parallel" "OrderedReady" }}
  updateStrategy: {type: RollingUpdate}
  # Lets a node take over its shards before the next one stops. Many Kubernetes releases ignore this with
  # Parallel, so the readiness probe also has a success threshold.
  minReadySeconds: {{ $isCluster | ternary 5 0 }}
  selector:
    matchLabels:
      {{- include "holdfast.selector" . | nindent 6 }}
      pool: {{ $pool }}
  template:
    metadata: {{- include "holdfast.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      {{- with include "holdfast.account" . }}
      serviceAccountName: {{ . }}
      {{- end }}
      terminationGracePeriodSeconds: {{ add .Values.stop.deadline 10 }}
      {{- include "holdfast.place" $pod | nindent 6 }}
      {{- if (.Values.trial).enabled }}
      initContainers: {{- include "holdfast.waitForSchema" . | nindent 8 }}
      {{- end }}
      containers:
        - name: holdfast
          {{- include "holdfast.container" . | nindent 10 }}
          args:
            - serve
            {{- if include "holdfast.demo" . }}
            - --demo
            {{- else if .Values.center.secretName }}
            - --center=/etc/holdfast/center/center.toml
            {{- end }}
          env:
            {{- include "holdfast.env.common" (dict "root" . "doors" $doors "without" "^$") | trim | nindent 12 }}
            {{- include "holdfast.env" (list "store.kind" .Values.store) | trim | nindent 12 }}
            {{- if include "holdfast.demo" . }}
            - name: HOLDFAST_DEMO_PASSWORD
              valueFrom: {secretKeyRef: {name: {{ include "holdfast.demoSecret" . | quote }}, key: password}}
            {{- end }}
            {{- with include "holdfast.trialKey" . }}
            - name: HOLDFAST_DEMO_KEY_SHA256
              valueFrom: {secretKeyRef: {name: {{ quote . }}, key: sha256}}
            {{- end }}
            {{- if .Values.files.secretName }}
            {{- include "holdfast.env" (list "files.key_file" "/etc/holdfast/files/key") | trim | nindent 12 }}
            {{- end }}
            {{- if .Values.files.existingClaim }}
            {{- include "holdfast.env" (list "files.url" "/var/lib/holdfast-files") | trim | nindent 12 }}
            {{- end }}
            {{- if (.Values.export).secretName }}
            {{- include "holdfast.env" (list "export.key_file" "/etc/holdfast/export/key") | trim | nindent 12 }}
            {{- end }}
            {{- if (.Values.export).existingClaim }}
            {{- include "holdfast.env" (list "export.url" "/var/lib/holdfast-export") | trim | nindent 12 }}
            {{- end }}
            {{- with include "holdfast.env.encryption" . | trim }}{{ . | nindent 12 }}{{ end }}
            {{- with include "holdfast.env.decisionLog" . | trim }}{{ . | nindent 12 }}{{ end }}
            {{- if not $indexes }}
            {{- include "holdfast.env" (list "search.index" false) | trim | nindent 12 }}
            {{- else if $hasIndexVolume }}
            {{- include "holdfast.env" (list "search.directory" "/var/lib/holdfast-search/index") | trim | nindent 12 }}
            {{- end }}
            {{- $console := toString (.Values.admin).console | replace "false" "off" }}
            {{- if has $console (list "read-only" "off") }}
            {{- include "holdfast.env" (list "admin.console" $console) | trim | nindent 12 }}
            {{- end }}
            {{- with .Values.publicUrl }}
            {{- include "holdfast.env" (list "messaging.public_url" .) | trim | nindent 12 }}
            {{- end }}
            {{- if $folders.secrets }}
            {{- include "holdfast.env" (list "secrets.directory" "/etc/holdfast/secrets") | trim | nindent 12 }}
            {{- end }}
            {{- if $isCluster }}
            {{- include "holdfast.env.cassandra" (dict "root" . "secretName" .Values.cassandra.secretName) | trim | nindent 12 }}
            {{- include "holdfast.env.member" . | trim | nindent 12 }}
            {{- end }}
            {{- with include "holdfast.outbound.env" $outbound | trim }}{{ . | nindent 12 }}{{ end }}
          {{- with .Values.extraEnvFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            {{- range $door, $port := $isCluster | ternary (merge (dict "peer" 7083) $doors) $doors }}
            - {name: {{ $door }}, containerPort: {{ $port }}}
            {{- end }}
          {{- include "holdfast.probes" . | nindent 10 }}
          resources: {{- toYaml $values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/holdfast}
            {{- if $hasIndexVolume }}
            - {name: search, mountPath: /var/lib/holdfast-search}
            {{- end }}
            {{- if include "holdfast.dropsPods" . }}
            {{- include "holdfast.token.mount" . | nindent 12 }}
            {{- end }}
            {{- with include "holdfast.mounts" $folders | trim }}{{ . | nindent 12 }}{{ end }}
            {{- if .Values.files.existingClaim }}
            - {name: shared-files, mountPath: /var/lib/holdfast-files}
            {{- end }}
            {{- if (.Values.export).existingClaim }}
            - {name: nightly-export, mountPath: /var/lib/holdfast-export}
            {{- end }}
            {{- with include "holdfast.decisionLog.mount" . }}{{ . | nindent 12 }}{{ end }}
            {{- with include "holdfast.outbound.mounts" $outbound | trim }}{{ . | nindent 12 }}{{ end }}
      {{- if or $folders $extraVolumes .Values.files.existingClaim (.Values.export).existingClaim (include "holdfast.decisionLog.volume" .) (not $values.persistence.enabled) (include "holdfast.dropsPods" .) }}
      volumes:
        {{- if include "holdfast.dropsPods" . }}
        {{- include "holdfast.token.volume" . | nindent 8 }}
        {{- end }}
        {{- if not $values.persistence.enabled }}
        - name: data
          emptyDir: {}
        {{- end }}
        {{- with include "holdfast.volumes" $folders | trim }}{{ . | nindent 8 }}{{ end }}
        {{- with .Values.files.existingClaim }}
        - name: shared-files
          persistentVolumeClaim: {claimName: {{ . }}}
        {{- end }}
        {{- with (.Values.export).existingClaim }}
        - name: nightly-export
          persistentVolumeClaim: {claimName: {{ . }}}
        {{- end }}
        {{- with include "holdfast.decisionLog.volume" . }}{{ . | nindent 8 }}{{ end }}
        {{- with $extraVolumes }}{{ . | nindent 8 }}{{ end }}
      {{- end }}
  {{- $claims := dict }}
  {{- if $values.persistence.enabled }}{{ $_ := set $claims "data" $values.persistence }}{{ end }}
  {{- if $hasIndexVolume }}{{ $_ := set $claims "search" .Values.search.persistence }}{{ end }}
  {{- if $claims }}
  # Volumes outlive pods, so a node returns as the same Raft member.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  volumeClaimTemplates:
    {{- range $claim, $persistence := $claims }}
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: {{ $claim }}
        labels: {{- include "holdfast.selector" $ | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ $persistence.size | default "8Gi" }}}}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
