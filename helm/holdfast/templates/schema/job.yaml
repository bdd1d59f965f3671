{{/*
Creates and upgrades the tables while nodes of the previous release still serve. It depends on no other object
of this release.
*/}}
{{- if and (eq .Values.store "cassandra") .Values.schema.enabled }}
{{- $cassandra := include "holdfast.cassandra" . | fromJson }}
{{- $secret := .Values.schema.secretName | default .Values.cassandra.secretName }}
{{- $folders := include "holdfast.folders.cassandra" (dict "root" . "secretName" $secret) | fromYaml }}
{{- $folders = merge $folders (include "holdfast.folders.encryption" . | fromYaml) }}
{{- $pod := dict "root" . "pool" "jobs" "component" "schema" }}
{{- $env := include "holdfast.env.cassandra" (dict "root" . "secretName" $secret) | trim }}
{{- $env = print $env "\n" (include "holdfast.env.encryption" .) | trim }}
{{- with (((.Values.settings).store).cassandra).allow_unsynced_commitlog }}
{{- $env = print $env "\n" (include "holdfast.env" (list "store.cassandra.allow_unsynced_commitlog" .)) | trim }}
{{- end }}
{{- $hasRole := ((.Values.encryption).vault).role }}
{{- $account := (.Values.serviceAccount).name | default (printf "%s-schema" (include "holdfast.name" .)) }}
{{- $does := printf "%s %s %s" (include "holdfast.image" .) $cassandra.replication $env }}
{{- /* Default pod settings add nothing to the name, so that it is the same as in earlier releases. */}}
{{- $security := include "holdfast.podSecurity" . | fromYaml }}
{{- if deepEqual $security (include "holdfast.podSecurity.default" . | fromYaml) }}{{ $security = dict }}{{ end }}
{{- with .Values }}
{{- $custom := list $security (include "holdfast.place" $pod) .containerSecurityContext (.global).imagePullSecrets .commonLabels .podLabels .podAnnotations (.jobs).podLabels (.jobs).podAnnotations $folders.encryption (and $hasRole $account) }}
{{- range $index, $value := $custom }}{{ with $value }}{{ $does = print $does $index (toJson .) }}{{ end }}{{ end }}
{{- end }}
{{- $hook := dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- if and $hasRole (not (.Values.serviceAccount).name) }}
# The nodes' ServiceAccount does not exist yet when a hook runs.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $account }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $ (and .Values.schema.hook (merge (dict "helm.sh/hook-weight" "-1") $hook))) }}
automountServiceAccountToken: false
---
{{- end }}
apiVersion: batch/v1
kind: Job
metadata:
  # Jobs are immutable, so the name changes with the Job's content.
  name: {{ include "holdfast.name" . }}-schema{{ if not .Values.schema.hook }}-{{ $does | sha256sum | trunc 8 }}{{ end }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $ (and .Values.schema.hook $hook)) }}
spec:
  backoffLimit: 20
  activeDeadlineSeconds: {{ .Values.schema.deadline }}
  template:
    metadata: {{- include "holdfast.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      {{- with include "holdfast.place" $pod }}{{ . | nindent 6 }}{{ end }}
      {{- if $hasRole }}
      serviceAccountName: {{ $account }}
      {{- end }}
      restartPolicy: OnFailure
      {{- if (.Values.trial).enabled }}
      {{- $servers := list }}
      {{- range $cassandra.contactPoints }}{{ $servers = append $servers (print . ":9042") }}{{ end }}
      initContainers: {{- include "holdfast.wait" (list . $servers) | nindent 8 }}
      {{- end }}
      containers:
        - name: schema
          {{- include "holdfast.container" . | nindent 10 }}
          args:
            - schema
            - apply
            {{- with $cassandra.replication }}
            - --replication={{ . }}
            {{- end }}
          env:
            {{- $env | nindent 12 }}
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 256Mi}
          {{- with include "holdfast.mounts" $folders | trim }}
          volumeMounts: {{- . | nindent 12 }}
          {{- end }}
      {{- with include "holdfast.volumes" $folders | trim }}
      volumes: {{- . | nindent 8 }}
      {{- end }}
{{- end }}
