{{/*
Generates the Secrets of a demo and a trial. They are no part of the release, so upgrades, rollbacks and Argo CD
leave them unchanged, as the store requires. The Job can create Secrets, but cannot read or change any.
*/}}
{{- $name := include "holdfast.name" . }}
{{- $wanted := list }}
{{- if and (include "holdfast.demo" .) (not .Values.center.passwordSecretName) }}
{{- $wanted = append $wanted (print "--password=" (include "holdfast.demoSecret" .)) }}
{{- end }}
{{- with include "holdfast.trialKey" . }}
{{- $wanted = concat $wanted (list (print "--key=" .) (printf "--accounts-key=%s-accounts" $name)) }}
{{- end }}
{{- if (.Values.trial).enabled }}
{{- $wanted = append $wanted (printf "--certificate=%s=%s-cassandra" (include "holdfast.cassandra" . | fromJson).tls.secretName $name) }}
{{- if and (eq .Values.tls.peer.from "secret") (not .Values.tls.peer.secretName) }}
{{- $wanted = append $wanted (printf "--certificate=%s=%s" (include "holdfast.peerSecret" .) (include "holdfast.peerName" .)) }}
{{- end }}
{{- end }}
{{- if $wanted }}
{{- $account := printf "%s-secrets" $name }}
{{- $pod := dict "root" . "pool" "jobs" "component" "secrets" }}
{{- $hook := dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $keep := dict "argocd.argoproj.io/sync-options" "Prune=false" "argocd.argoproj.io/compare-options" "IgnoreExtraneous" }}
{{- $metadata := include "holdfast.annotations" (list $ $keep) | fromYaml }}
{{- $_ := set $metadata "labels" (merge (include "holdfast.selector" . | fromYaml) (.Values.commonLabels | default dict)) }}
{{- range $weight, $kind := list "ServiceAccount" "Role" "RoleBinding" "Job" }}
{{- with $ }}
---
apiVersion: {{ get (dict "ServiceAccount" "v1" "Job" "batch/v1") $kind | default "rbac.authorization.k8s.io/v1" }}
kind: {{ $kind }}
metadata:
  name: {{ $account }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $ $hook (dict "helm.sh/hook-weight" (sub $weight 5 | toString))) }}
{{- if eq $kind "ServiceAccount" }}
automountServiceAccountToken: false
{{- else if eq $kind "Role" }}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
{{- else if eq $kind "RoleBinding" }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $account }}}
subjects:
  - {kind: ServiceAccount, name: {{ $account }}, namespace: {{ .Release.Namespace }}}
{{- else }}
spec:
  backoffLimit: 4
  activeDeadlineSeconds: 600
  template:
    metadata: {{- include "holdfast.podMetadata" $pod | nindent 6 }}
    spec:
      {{- include "holdfast.pod" . | nindent 6 }}
      {{- with include "holdfast.place" $pod }}{{ . | nindent 6 }}{{ end }}
      serviceAccountName: {{ $account }}
      restartPolicy: Never
      containers:
        - name: secrets
          {{- include "holdfast.container" . | nindent 10 }}
          args: {{- concat (list "chart" "secrets" (print "--metadata=" (toJson $metadata))) $wanted | toYaml | nindent 12 }}
          resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 128Mi}}
          volumeMounts: {{- include "holdfast.token.mount" . | nindent 12 }}
      volumes: {{- include "holdfast.token.volume" . | nindent 8 }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
