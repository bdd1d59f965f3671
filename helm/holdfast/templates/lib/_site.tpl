{{/* What the releases of a cluster that spans sites share. Without site.name, a release is the whole cluster. */}}

{{- define "holdfast.cluster" -}}
{{- if (.Values.site).name }}{{ .Values.site.cluster | default "holdfast" }}{{ else }}{{ include "holdfast.name" . }}{{ end -}}
{{- end }}

{{/* The name in every node's certificate. */}}
{{- define "holdfast.peerName" -}}
{{- if (.Values.site).name }}{{ include "holdfast.cluster" . }}-peers{{ else }}{{ include "holdfast.peers" . }}{{ end -}}
{{- end }}

{{/* The preferred voters, as a YAML map from name to peer address: the first pods, or the first pod of each site. */}}
{{- define "holdfast.voters" -}}
{{- if (.Values.site).name -}}
{{- range $site, $domain := .Values.site.peers }}
{{- $name := printf "%s-%s-0" (include "holdfast.cluster" $) $site }}
{{ $name }}: {{ $name }}.{{ $domain }}:7083
{{- end -}}
{{- else -}}
{{- range until (int .Values.nodes.votes) }}
{{- $name := printf "%s-%d" (include "holdfast.name" $) . }}
{{ quote $name }}: {{ $name }}.{{ include "holdfast.peers" $ }}:7083
{{- end -}}
{{- end -}}
{{- end }}

{{/* Errors in `site`, as a YAML list. */}}
{{- define "holdfast.checks.site" -}}
{{- $found := list -}}
{{- $site := .Values.site | default dict -}}
{{- $peers := $site.peers | default dict -}}
{{- if $site.name -}}
{{- if ne .Values.store "cassandra" -}}
{{- $found = append $found "site: sites need a cluster of nodes. Set store to cassandra." -}}
{{- end -}}
{{- if or (ne (len $peers) 3) (not (hasKey $peers $site.name)) -}}
{{- $found = append $found "site.peers must list three sites, including this one. Two sites cannot fail over automatically; see docs/runbook/sites.md." -}}
{{- end -}}
{{- if not $site.roundTrip -}}
{{- $found = append $found "site.roundTrip is missing: set the longest round-trip time between two sites, such as 20ms." -}}
{{- end -}}
{{- if and .Values.networkPolicy.enabled (not $site.cidrs) -}}
{{- $found = append $found "site.cidrs is missing, so the NetworkPolicy would block the other sites. List their pod networks." -}}
{{- end -}}
{{- if and (eq .Values.tls.peer.from "certManager") (not $site.caSecretName) -}}
{{- $found = append $found "site.caSecretName is missing: all sites must issue their certificates from the same CA." -}}
{{- end -}}
{{- if ne (int .Values.nodes.votes) 3 -}}
{{- $found = append $found "nodes.votes must be 3 with sites: each site has one voter." -}}
{{- end -}}
{{- if .Values.fullnameOverride -}}
{{- $found = append $found "fullnameOverride cannot be used with sites, which derive each other's names. Set site.cluster instead." -}}
{{- end -}}
{{- else if or $peers $site.cidrs $site.roundTrip $site.caSecretName -}}
{{- $found = append $found "site.name is missing: name this release's site." -}}
{{- end -}}
{{- toYaml $found -}}
{{- end }}
