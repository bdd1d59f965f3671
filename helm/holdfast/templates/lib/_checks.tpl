{{/* Validates combinations of values. Each error says what to do. */}}
{{- define "holdfast.checks" -}}
{{- $found := list -}}
{{- if eq .Values.store "embedded" -}}
{{- if gt (int (include "holdfast.replicas" .)) 1 -}}
{{- $found = append $found "nodes.replicas: the embedded store supports only one node. Set store to cassandra for more." -}}
{{- end -}}
{{- if or .Values.learners.enabled .Values.edges.enabled -}}
{{- $found = append $found "learners and edges need a cluster of nodes. Set store to cassandra." -}}
{{- end -}}
{{- if .Values.cassandra.contactPoints -}}
{{- $found = append $found "cassandra.contactPoints is set, but store is embedded. Set store to cassandra, or remove the contact points." -}}
{{- end -}}
{{- else -}}
{{- $cassandra := include "holdfast.cassandra" . | fromJson -}}
{{- if not $cassandra.contactPoints -}}
{{- $found = append $found "cassandra.contactPoints is missing: list the initial servers, for example {demo-dc1-service}." -}}
{{- end -}}
{{- if not $cassandra.datacenter -}}
{{- $found = append $found "cassandra.datacenter is missing: `nodetool status` shows its name." -}}
{{- end -}}
{{- if not (or .Values.center.secretName (include "holdfast.demo" .)) -}}
{{- $found = append $found "center.secretName is missing: without an initial configuration no admin can sign in. Write center.toml (config/center.example.toml explains it), then: kubectl create secret generic holdfast-center --from-file=center.toml" -}}
{{- end -}}
{{- end -}}
{{- if and .Values.center.demo .Values.center.secretName -}}
{{- $found = append $found "center: set either demo or secretName." -}}
{{- end -}}
{{- if ge (int .Values.stop.notice) (int .Values.stop.deadline) -}}
{{- $found = append $found "stop.notice must be shorter than stop.deadline, to leave time for transferring conversations." -}}
{{- end -}}
{{- if (.Values.backup).enabled -}}
{{- if not (and (eq .Values.store "cassandra") .Values.backup.secretName (.Values.backup.container).image) -}}
{{- $found = append $found "backup: it requires store=cassandra, backup.secretName and backup.container.image." -}}
{{- end -}}
{{- if and (include "holdfast.doorSecret" (dict "root" . "door" "ops")) (not .Values.backup.opsUrl) -}}
{{- $found = append $found "backup.opsUrl is missing: with tls.ops, set the https:// URL that the certificate names." -}}
{{- end -}}
{{- end -}}
{{- if .Values.drill.enabled -}}
{{- if eq .Values.store "embedded" -}}
{{- $found = append $found "drill: failover requires several nodes. Set store to cassandra." -}}
{{- end -}}
{{- range $door := list "public" "staff" "ops" -}}
{{- if include "holdfast.doorSecret" (dict "root" $ "door" $door) -}}
{{- $found = append $found (printf "drill: the CronJob does not support TLS, and tls.%s is enabled. Run holdfast drill yourself, with --url and --staff-url." $door) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if and (or .Values.drill.enabled (include "holdfast.canary.setsUp" .)) (not (include "holdfast.drillSecret" .)) -}}
{{- $found = append $found "drill.secretName is missing: drills and the canary need an admin's API key. Run: kubectl create secret generic holdfast-drill --from-literal=key=$HOLDFAST_KEY" -}}
{{- end -}}
{{- if (.Values.canary).enabled -}}
{{- if and (include "holdfast.canary.setsUp" .) (include "holdfast.doorSecret" (dict "root" . "door" "ops")) -}}
{{- $found = append $found "canary: its setup does not support tls.ops. Disable it, and run holdfast drill --watch yourself." -}}
{{- end -}}
{{- if and (not .Values.publicUrl) (include "holdfast.doorSecret" (dict "root" . "door" "public")) -}}
{{- $found = append $found "publicUrl is missing: with tls.public, the canary needs the URL that the certificate names." -}}
{{- end -}}
{{- end -}}
{{- $majority := add (div (int .Values.nodes.votes) 2) 1 -}}
{{- $wanted := int (include "holdfast.replicas" .) -}}
{{- if and (eq .Values.store "cassandra") (not (.Values.site).name) (lt $wanted $majority) -}}
{{- /*
Allow fewer replicas than a quorum in a new or growing cluster, but reject scaling down below a quorum.
`helm template` and Argo CD cannot look up the current number of replicas. With those tools, the check fails
only if `nodes.requireQuorum` is set.
*/ -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "holdfast.name" .) -}}
{{- if or .Values.nodes.requireQuorum (lt $wanted (int ($running.spec).replicas)) -}}
{{- $found = append $found (printf "nodes.replicas: nodes.votes is %d, so a quorum needs at least %d nodes. Lower nodes.votes only if the cluster never had more nodes." (int .Values.nodes.votes) $majority) -}}
{{- end -}}
{{- end -}}
{{- $labels := pick .Values "commonLabels" "podLabels" -}}
{{- range list "nodes" "learners" "edges" "jobs" }}{{ $_ := set $labels (print . ".podLabels") (index $.Values . | default dict).podLabels }}{{ end -}}
{{- range $door, $service := .Values.services }}{{ $_ := set $labels (printf "services.%s.labels" $door) $service.labels }}{{ end -}}
{{- range $path, $given := $labels -}}
{{- range $label, $_ := pick ($given | default dict) "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/component" "pool" "door" -}}
{{- $found = append $found (printf "%s: the chart's selectors use the label %s. Choose another name." $path $label) -}}
{{- end -}}
{{- end -}}
{{- range $door, $service := .Values.services -}}
{{- if and (or $service.loadBalancerSourceRanges $service.loadBalancerClass) (ne $service.type "LoadBalancer") -}}
{{- $found = append $found (printf "services.%s: loadBalancerSourceRanges and loadBalancerClass require the type LoadBalancer." $door) -}}
{{- end -}}
{{- if and $service.externalTrafficPolicy (eq $service.type "ClusterIP") -}}
{{- $found = append $found (printf "services.%s.externalTrafficPolicy requires the type NodePort or LoadBalancer." $door) -}}
{{- end -}}
{{- end -}}
{{- if (.Values.networkPolicy.egress).enabled -}}
{{- if not .Values.networkPolicy.enabled -}}
{{- $found = append $found "networkPolicy.egress requires networkPolicy.enabled." -}}
{{- else if and (eq .Values.store "cassandra") (not .Values.networkPolicy.egress.nodes) -}}
{{- $found = append $found "networkPolicy.egress.nodes is empty, so the nodes could not reach Cassandra. Add a rule for its port, usually 9042." -}}
{{- end -}}
{{- end -}}
{{- if and (.Values.serviceAccount).name (.Values.serviceAccount).annotations -}}
{{- $found = append $found "serviceAccount: set either name or annotations. The chart does not change an existing ServiceAccount." -}}
{{- end -}}
{{- $found = concat $found (include "holdfast.checks.files" . | fromYamlArray) -}}
{{- $found = concat $found (include "holdfast.checks.tls" . | fromYamlArray) -}}
{{- $found = concat $found (include "holdfast.checks.site" . | fromYamlArray) -}}
{{- $found = concat $found (include "holdfast.checks.trial" . | fromYamlArray) -}}
{{- if $found -}}
{{- fail (printf "\n\n  - %s\n" (join "\n  - " $found)) -}}
{{- end -}}
{{- end }}

{{/*
Returns a YAML list of the errors in the storage and proxy values. With several nodes, file storage must be
shared, because every node must see every file.
*/}}
{{- define "holdfast.checks.files" -}}
{{- $found := list -}}
{{- $url := ((.Values.settings).files).url | default "" | trim -}}
{{- $isDirectory := and $url (not (has $url (list "store" "off"))) (not (hasPrefix "s3://" $url)) -}}
{{- $severalNodes := or (gt (int (include "holdfast.replicas" .)) 1) .Values.learners.enabled -}}
{{- if and $url .Values.files.existingClaim -}}
{{- $found = append $found "files: set either files.existingClaim or settings.files.url." -}}
{{- else if and $isDirectory $severalNodes -}}
{{- $path := printf "%s/" (trimPrefix "file://" $url | clean) -}}
{{- $isShared := false -}}
{{- range $mount := .Values.extraVolumeMounts -}}
{{- range $volume := $.Values.extraVolumes -}}
{{- $isPerPod := or (hasKey $volume "emptyDir") (hasKey $volume "ephemeral") -}}
{{- if and (eq $volume.name $mount.name) (not $isPerPod) (not $mount.readOnly) (hasPrefix (printf "%s/" (clean $mount.mountPath)) $path) }}{{ $isShared = true }}{{ end -}}
{{- end -}}
{{- end -}}
{{- if not $isShared -}}
{{- $found = append $found "settings.files.url is a directory inside each pod, so a node could not serve another node's files. Use files.existingClaim, a writable shared volume in extraVolumes, or an s3:// URL." -}}
{{- end -}}
{{- end -}}
{{- $exportUrl := ((.Values.settings).export).url | default "" | trim -}}
{{- if and $exportUrl (.Values.export).existingClaim -}}
{{- $found = append $found "export: set either export.existingClaim or settings.export.url." -}}
{{- else if and $exportUrl $severalNodes (not (hasPrefix "s3://" $exportUrl)) -}}
{{- $found = append $found "settings.export.url must be an s3:// URL, because any node may write the export. For a shared directory, use export.existingClaim." -}}
{{- end -}}
{{- $logUrl := ((.Values.settings).decision_log).url | default "" | trim -}}
{{- if and $logUrl (.Values.decisionLog).existingClaim -}}
{{- $found = append $found "decisionLog: set either decisionLog.existingClaim or settings.decision_log.url." -}}
{{- else if and $logUrl (not (hasPrefix "s3://" $logUrl)) (ne $logUrl "/var/lib/holdfast-decisions") -}}
{{- $found = append $found "settings.decision_log.url must be an s3:// URL, because another directory has no volume. Remove it to use the chart's volumes, or use decisionLog.existingClaim." -}}
{{- else if and (eq .Values.store "cassandra") (eq (include "holdfast.decisionLog" .) "data") (eq (toString (dig "decision_log" "replicated" (empty $logUrl) (.Values.settings | default dict))) "false") -}}
{{- $found = append $found "settings.decision_log.replicated must be true for a log in the nodes' volumes, or each would have only a part of it." -}}
{{- else if and (eq .Values.store "cassandra") (eq (include "holdfast.decisionLog" .) "data") (not .Values.nodes.persistence.enabled) -}}
{{- $found = append $found "decisionLog: a cluster without nodes.persistence would lose its decision log, and then not start. Set decisionLog.existingClaim, or an s3:// URL in settings.decision_log.url." -}}
{{- end -}}
{{- $vault := (.Values.encryption).vault | default dict -}}
{{- if compact (values $vault) -}}
{{- if .Values.encryption.secretName -}}
{{- $found = append $found "encryption: set either encryption.secretName or encryption.vault." -}}
{{- else if not (and $vault.url $vault.key (or $vault.role $vault.secretName $vault.tokenFile)) -}}
{{- $found = append $found "encryption.vault needs url, key, and one of role, secretName and tokenFile." -}}
{{- else if and $vault.role (or $vault.secretName $vault.tokenFile) -}}
{{- $found = append $found "encryption.vault.role needs no token: remove secretName and tokenFile." -}}
{{- end -}}
{{- end -}}
{{- if contains "@" ((.Values.proxy).url | default "") -}}
{{- $found = append $found "proxy.url has a password, which would be visible in the pod spec. Set HTTP_PROXY and HTTPS_PROXY from a Secret in extraEnv instead." -}}
{{- end -}}
{{- toYaml $found -}}
{{- end }}

{{/* Whether this release exposes a listener outside the Kubernetes cluster: "true" or nothing. */}}
{{- define "holdfast.exposed" -}}
{{- $types := list .Values.services.public.type .Values.services.staff.type .Values.services.ops.type -}}
{{- if or .Values.gateway.enabled .Values.ingress.enabled (has "NodePort" $types) (has "LoadBalancer" $types) }}true{{ end -}}
{{- end }}

{{/*
Returns a YAML list of the errors in the TLS values. The list also has an error for each required resource
kind that the Kubernetes cluster lacks.
*/}}
{{- define "holdfast.checks.tls" -}}
{{- $found := list -}}
{{- $peer := .Values.tls.peer -}}
{{- if .Values.edges.enabled -}}
{{- if not .Values.edges.secretName -}}
{{- $found = append $found "edges.secretName is missing: edges and nodes authenticate with a shared secret. Create it with: kubectl create secret generic holdfast-edge --from-literal=secret=$(openssl rand -hex 32)" -}}
{{- end -}}
{{- if eq $peer.from "none" -}}
{{- $found = append $found "tls.peer.from is none, but edges require certificates. Set it to certManager or secret." -}}
{{- end -}}
{{- if and (eq $peer.from "secret") (not $peer.edgeSecretName) -}}
{{- $found = append $found "tls.peer.edgeSecretName is missing: edges need a certificate for client authentication only." -}}
{{- end -}}
{{- end -}}
{{- if and (eq $peer.from "secret") (not $peer.secretName) (not (.Values.trial).enabled) -}}
{{- $found = append $found "tls.peer.secretName is missing: a Secret with ca.crt, tls.crt and tls.key." -}}
{{- end -}}
{{- $made := false -}}
{{- range list .Values.tls.public .Values.tls.staff .Values.tls.ops -}}
{{- if and .names (not .secretName) }}{{ $made = true }}{{ end -}}
{{- end -}}
{{- if and $made (not .Values.tls.issuerRef) -}}
{{- $found = append $found "tls.issuerRef is missing: name the cert-manager Issuer for the listeners' certificates." -}}
{{- end -}}
{{- if and .Values.gateway.enabled (not .Values.gateway.parentRefs) -}}
{{- $found = append $found "gateway.parentRefs is missing: name the Gateway, for example [{name: web, namespace: gateways}]." -}}
{{- end -}}
{{- /* Check for CRDs only on a live cluster. Under `helm template`, no kind is known, not even v1/Pod. */ -}}
{{- if .Capabilities.APIVersions.Has "v1/Pod" -}}
{{- $needs := dict
  "cert-manager.io/v1/Certificate" (list (or $made (and (include "holdfast.mutual" .) (eq $peer.from "certManager"))) "cert-manager is not installed. Install it, or set tls.peer.from to secret (or to none, for a key derived from the cluster's secret)")
  "monitoring.coreos.com/v1/ServiceMonitor" (list (or .Values.monitoring.prometheusRelease .Values.monitoring.serviceMonitor.enabled .Values.monitoring.rules.enabled) "monitoring needs the Prometheus operator, which is not installed")
  "gateway.networking.k8s.io/v1/HTTPRoute" (list .Values.gateway.enabled "gateway needs the Gateway API, which is not installed")
-}}
{{- range $kind, $need := $needs -}}
{{- if and (index $need 0) (not ($.Capabilities.APIVersions.Has $kind)) }}{{ $found = append $found (index $need 1) }}{{ end -}}
{{- end -}}
{{- end -}}
{{- toYaml $found -}}
{{- end }}
