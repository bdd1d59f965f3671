{{/*
What nodes and edges need in order to reach external systems. `extra` is the map that holds the pool's extraEnv,
extraVolumes and extraVolumeMounts. Parentheses guard values that `helm upgrade --reuse-values` leaves undefined.
*/}}

{{- define "holdfast.outbound.env" -}}
{{- $values := .root.Values -}}
{{- if ($values.caBundle).configMapName -}}
{{- /* The variable replaces the default location, so it lists the image's public roots too. */ -}}
- {name: SSL_CERT_DIR, value: "/etc/holdfast/ca:/etc/ssl/certs"}
{{ end -}}
{{- $names := list -}}
{{- range .extra.extraEnv }}{{ $names = append $names (upper .name) }}{{ end -}}
{{- with ($values.proxy).url -}}
- {name: HTTP_PROXY, value: {{ quote . }}}
- {name: HTTPS_PROXY, value: {{ quote . }}}
{{ end -}}
{{- $hasProxy := or ($values.proxy).url ($values.proxy).noProxy (has "HTTP_PROXY" $names) (has "HTTPS_PROXY" $names) -}}
{{- if and $hasProxy (not (has "NO_PROXY" $names)) -}}
{{- $direct := list "localhost" "127.0.0.1" "169.254.0.0/16" ".svc" (printf ".%s" $values.clusterDomain) -}}
- {name: NO_PROXY, value: {{ concat $direct (($values.proxy).noProxy | default list) | join "," | quote }}}
{{ end -}}
{{- with .extra.extraEnv }}{{ toYaml . }}{{ end -}}
{{- end }}

{{- define "holdfast.outbound.mounts" -}}
{{- if (.root.Values.caBundle).configMapName -}}
- {name: ca, mountPath: /etc/holdfast/ca, readOnly: true}
{{ end -}}
{{- with .extra.extraVolumeMounts }}{{ toYaml . }}{{ end -}}
{{- end }}

{{- define "holdfast.outbound.volumes" -}}
{{- with (.root.Values.caBundle).configMapName -}}
- name: ca
  configMap: {name: {{ quote . }}}
{{ end -}}
{{- with .extra.extraVolumes }}{{ toYaml . }}{{ end -}}
{{- end }}
