{{/* The rules of rules/*.yaml, which promtool checks as they are. */}}
{{- $monitoring := include "holdfast.monitoring" . | fromJson }}
{{- if $monitoring.rules.enabled }}
{{- $wanted := $monitoring.rules }}
{{- $overrides := $wanted.overrides | default dict }}
{{- $unused := keys $overrides }}
{{- $threshold := "([<>]=?) [0-9.]+$" }}
{{- $share := "> 0[.][0-9]+$" }}
{{- range $path, $_ := .Files.Glob "rules/*.yaml" }}
{{- $groups := list }}
{{- range ($.Files.Get $path | fromYaml).groups }}
{{- $rules := list }}
{{- range .rules }}
{{- if and $wanted.runbooks .annotations }}
{{- $_ := set .annotations "runbook_url" (print $wanted.runbooks .annotations.runbook_url) }}
{{- end }}
{{- $rule := . }}
{{- $unused = without $unused .alert }}
{{- with get $overrides (.alert | default "") }}
{{- if hasKey . "threshold" }}
{{- if not (regexMatch $threshold $rule.expr) }}{{ fail (printf "monitoring.rules.overrides: %s has no threshold to change." $rule.alert) }}{{ end }}
{{- if and (regexMatch $share $rule.expr) (ge (float64 .threshold) 1.0) }}{{ fail (printf "monitoring.rules.overrides: the threshold of %s is a share and must be below 1, such as 0.2 for 20%%." $rule.alert) }}{{ end }}
{{- $_ := set $rule "expr" (regexReplaceAll $threshold $rule.expr (printf "${1} %v" .threshold)) }}
{{- end }}
{{- with .for }}{{ $_ := set $rule "for" . }}{{ end }}
{{- range $name, $_ := .labels }}
{{- if not (regexMatch "^[a-zA-Z_][a-zA-Z0-9_]*$" $name) }}{{ fail (printf "monitoring.rules.overrides: the label name %q of %s is invalid. Use letters, digits and underscores, and do not start with a digit." $name $rule.alert) }}{{ end }}
{{- end }}
{{- with .labels }}{{ $_ := set $rule "labels" (merge (dict) . ($rule.labels | default dict)) }}{{ end }}
{{- end }}
{{- if not (has (.alert | default "") $wanted.disabled) }}{{ $rules = append $rules . }}{{ end }}
{{- end }}
{{- if $rules }}{{ $groups = append $groups (merge (dict "rules" $rules) .) }}{{ end }}
{{- end }}
{{- if $groups }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "holdfast.name" $ }}-{{ base $path | trimSuffix ".yaml" }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "holdfast.labelsWith" (list $ $wanted.labels) | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  groups: {{- toYaml $groups | nindent 4 }}
{{- end }}
{{- end }}
{{- with $unused }}{{ fail (printf "monitoring.rules.overrides: unknown alert %s." (sortAlpha . | join ", ")) }}{{ end }}
{{- end }}
