{{/* A CA for this cluster only, and the certificates for mutual TLS between nodes and edges. */}}
{{- if and (include "holdfast.mutual" .) (eq .Values.tls.peer.from "certManager") }}
{{- $name := include "holdfast.name" . }}
{{- $peers := include "holdfast.peerName" . }}
{{- $sharedCa := (.Values.site).caSecretName }}
{{- if not $sharedCa }}
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-self
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-peer-ca
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  isCA: true
  commonName: {{ $name }}-peer-ca
  secretName: {{ $name }}-peer-ca
  duration: 87600h
  # Keeping the key keeps the issued certificates valid when the CA is renewed.
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  issuerRef: {name: {{ $name }}-self}
{{- end }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-peer
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  ca: {secretName: {{ $sharedCa | default (printf "%s-peer-ca" $name) }}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-peer
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  secretName: {{ include "holdfast.peerSecret" . }}
  dnsNames: [{{ $peers }}]
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  issuerRef: {name: {{ $name }}-peer}
{{- if .Values.edges.enabled }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-edge
  namespace: {{ .Release.Namespace }}
  labels: {{- include "holdfast.labels" . | nindent 4 }}
  {{- include "holdfast.annotations" (list $) }}
spec:
  secretName: {{ include "holdfast.edgePeerSecret" . }}
  dnsNames: [edge.{{ $peers }}]
  # Client authentication only, so that an edge's certificate cannot impersonate a node.
  usages: [digital signature, client auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  issuerRef: {name: {{ $name }}-peer}
{{- end }}
{{- end }}
