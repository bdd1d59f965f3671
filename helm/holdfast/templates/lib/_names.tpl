{{/*
Names, labels, addresses and the image. No name depends on the number of pods or on the chart's version.
*/}}

{{/*
The base name of all objects. The limit of 40 characters leaves room for the suffixes in pod names and labels.
*/}}
{{- define "holdfast.name" -}}
{{- $chart := .Values.nameOverride | default .Chart.Name -}}
{{- $name := .Values.fullnameOverride | default (contains $chart .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $chart)) -}}
{{- with (.Values.site).name }}{{ $name = printf "%s-%s" (include "holdfast.cluster" $) . }}{{ end -}}
{{- $name | trunc 40 | trimSuffix "-" -}}
{{- end }}

{{- define "holdfast.selector" -}}
app.kubernetes.io/name: {{ .Values.nameOverride | default .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/*
The labels of every object except pods. The labels include the chart's version, so a pod with these labels
would restart with each new chart version.
*/}}
{{- define "holdfast.labels" -}}
{{- include "holdfast.labelsWith" (list . dict) -}}
{{- end }}

{{/*
Like holdfast.labels, with additional labels. Takes a list: the root context, and the object's own labels. The
object's labels override commonLabels.
*/}}
{{- define "holdfast.labelsWith" -}}
{{- $root := first . -}}
{{- $chart := printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_" -}}
{{- $labels := dict "app.kubernetes.io/version" $root.Chart.AppVersion "app.kubernetes.io/managed-by" $root.Release.Service "helm.sh/chart" $chart -}}
{{- merge $labels (include "holdfast.selector" $root | fromYaml) (last . | default dict) ($root.Values.commonLabels | default dict) | toYaml -}}
{{- end }}

{{/*
Renders an object's indented `annotations` field, or nothing if there are no annotations. Takes a list: the
root context, then the object's own annotations.
*/}}
{{- define "holdfast.annotations" -}}
{{- $all := deepCopy ((first .).Values.commonAnnotations | default dict) -}}
{{- range rest . }}{{ $all = mergeOverwrite $all (. | default dict) }}{{ end -}}
{{- with $all }}
  annotations: {{- toYaml . | nindent 4 }}
{{- end -}}
{{- end }}

{{/*
Renders a map as YAML, without its null and "" entries. Users can remove a default by setting it to either
value. "" is accepted because Helm and Argo CD do not always pass null to the templates.
*/}}
{{- define "holdfast.compact" -}}
{{- $kept := dict -}}
{{- range $key, $value := . -}}
{{- if not (or (kindIs "invalid" $value) (eq (toString $value) "")) }}{{ $_ := set $kept $key $value }}{{ end -}}
{{- end -}}
{{- toYaml $kept -}}
{{- end }}

{{- define "holdfast.image" -}}
{{- $image := .Values.image -}}
{{- $repository := $image.repository -}}
{{- with and $image.useGlobalRegistry (.Values.global).imageRegistry | default $image.registry -}}
{{- $repository = print (trimSuffix "/" .) "/" (regexReplaceAll "^(localhost|[^/]*[.:][^/]*)/" $repository "") -}}
{{- end -}}
{{- if $image.digest -}}
{{ $repository }}@{{ $image.digest }}
{{- else -}}
{{ $repository }}:{{ $image.tag | default .Chart.AppVersion }}
{{- end -}}
{{- end }}

{{/* The DNS name that resolves to every node of this Helm release, ready or not. */}}
{{- define "holdfast.peers" -}}
{{ include "holdfast.name" . }}-peers.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "holdfast.replicas" -}}
{{- $given := .Values.nodes.replicas -}}
{{- if kindIs "invalid" $given }}{{ eq .Values.store "cassandra" | ternary (empty (.Values.site).name | ternary 3 2) 1 }}{{ else }}{{ int $given }}{{ end -}}
{{- end }}

{{/* Whether the node starts with the demo contact center: "true" or nothing. */}}
{{- define "holdfast.demo" -}}
{{- $demo := .Values.center.demo -}}
{{- if kindIs "invalid" $demo }}{{ $demo = and (eq .Values.store "embedded") (not .Values.center.secretName) }}{{ end -}}
{{- if $demo }}true{{ end -}}
{{- end }}

{{/* The Secret with the password of the demo's agents. */}}
{{- define "holdfast.demoSecret" -}}
{{- .Values.center.passwordSecretName | default (printf "%s-password" (include "holdfast.name" .)) -}}
{{- end }}

{{/* The Secret with a listener's certificate, or nothing if the listener uses plain HTTP. */}}
{{- define "holdfast.doorSecret" -}}
{{- $tls := index .root.Values.tls .door -}}
{{- if $tls.secretName }}{{ $tls.secretName }}{{ else if $tls.names }}{{ include "holdfast.name" .root }}-{{ .door }}-tls{{ end -}}
{{- end }}

{{/* Whether nodes use mutual TLS: "true" or nothing. */}}
{{- define "holdfast.mutual" -}}
{{- if and (eq .Values.store "cassandra") (ne .Values.tls.peer.from "none") }}true{{ end -}}
{{- end }}

{{- define "holdfast.peerSecret" -}}
{{- .Values.tls.peer.secretName | default (printf "%s-peer-tls" (include "holdfast.name" .)) -}}
{{- end }}

{{- define "holdfast.edgePeerSecret" -}}
{{- .Values.tls.peer.edgeSecretName | default (printf "%s-edge-tls" (include "holdfast.name" .)) -}}
{{- end }}

{{/* `monitoring` as JSON, with prometheusRelease applied to its three parts. */}}
{{- define "holdfast.monitoring" -}}
{{- $all := deepCopy .Values.monitoring -}}
{{- with $release := $all.prometheusRelease -}}
{{- range list $all.serviceMonitor $all.rules $all.dashboards }}{{ $_ := set . "enabled" true }}{{ end -}}
{{- range list $all.serviceMonitor $all.rules }}{{ $_ := set . "labels" (merge (dict "release" $release) (.labels | default dict)) }}{{ end -}}
{{- end -}}
{{- toJson $all -}}
{{- end }}
