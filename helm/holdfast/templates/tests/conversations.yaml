{{/*
Runs conversations through the Services. The Pod fails if a message was lost, duplicated or reordered.
*/}}
{{- $demo := and (eq (include "holdfast.demo" .) "true") (not .Values.center.passwordSecretName) }}
{{- $tls := or (include "holdfast.doorSecret" (dict "root" . "door" "public")) (include "holdfast.doorSecret" (dict "root" . "door" "staff")) }}
{{- if and .Values.tests.enabled (or $demo .Values.tests.agentsSecretName) (not $tls) }}
{{- $name := include "holdfast.name" . }}
{{- $pod := dict "root" . "pool" "jobs" "component" "test" }}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test-conversations
  namespace: {{ .Release.Namespace }}
  {{- $own := include "holdfast.annotations" (list $ $hook) | fromYaml }}
  {{- include "holdfast.podMetadata" (merge (dict "labels" (include "holdfast.labels" . | fromYaml)) $own $pod) | nindent 2 }}
spec:
  {{- include "holdfast.pod" . | nindent 2 }}
  {{- with include "holdfast.place" $pod }}{{ . | nindent 2 }}{{ end }}
  restartPolicy: Never
  containers:
    - name: load
      {{- include "holdfast.container" . | nindent 6 }}
      args:
        - load
        - --synthetic
        - --duration=5
        - --sessions=4
        - --url=http://{{ $name }}-public:7080
        - --staff-url=http://{{ $name }}-staff:7081
        - --agents=/etc/holdfast/agents/agents
        - --service={{ .Values.tests.service }}
        - --disposition={{ .Values.tests.disposition }}
        - --history=/tmp/history.jsonl
      resources:
        requests: {cpu: 50m, memory: 64Mi}
        limits: {memory: 512Mi}
      volumeMounts:
        - {name: agents, mountPath: /etc/holdfast/agents, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - name: agents
      secret: {secretName: {{ $demo | ternary (include "holdfast.demoSecret" .) .Values.tests.agentsSecretName }}, defaultMode: 0440}
    - name: tmp
      emptyDir: {sizeLimit: 256Mi}
{{- end }}
