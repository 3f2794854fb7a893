{{- if .Values.ingress.enabled }}
{{- $c := dict "root" . "component" "gateway" }}
{{- $v := .Values.ingress }}
{{- $hosts := list $v.host }}
{{- with .Values.gateway.s3Domain }}
{{- $hosts = uniq (concat $hosts (list . (printf "*.%s" .))) }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "anvil.name" $c }}-s3
  labels: {{- include "anvil.labels" $c | nindent 4 }}
  annotations:
    # Annotations for ingress-nginx: no size limit, and no buffering of objects on disk.
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-http-version: "1.1"
    {{- if .Values.tls.clients }}
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS
    {{- end }}
    nginx.ingress.kubernetes.io/proxy-read-timeout: "300"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "300"
    {{- with $v.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  ingressClassName: {{ $v.className }}
  {{- with $v.tlsSecret }}
  tls:
    - hosts: {{ toJson $hosts }}
      secretName: {{ . }}
  {{- end }}
  rules:
    {{- range $hosts }}
    - host: {{ quote . }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "anvil.name" $c }}
                port: { name: s3 }
    {{- end }}
{{- if $v.consoleHost }}
{{- if not (or .Values.console.enabled .Values.compact.enabled) }}
{{- fail "ingress.consoleHost is set, but there is no console: set console.enabled=true" }}
{{- end }}
{{- $console := dict "root" . "component" "console" }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "anvil.name" $console }}
  labels: {{- include "anvil.labels" $console | nindent 4 }}
  annotations:
    # Uploads and downloads pass through the console.
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    {{- with $v.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  ingressClassName: {{ $v.className }}
  {{- with $v.tlsSecret }}
  tls:
    - hosts: [{{ $v.consoleHost }}]
      secretName: {{ . }}
  {{- end }}
  rules:
    - host: {{ $v.consoleHost }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "anvil.name" $console }}
                port: { name: http }
{{- end }}
{{- if $v.grpcHost }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "anvil.name" $c }}-grpc
  labels: {{- include "anvil.labels" $c | nindent 4 }}
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: {{ ternary "GRPCS" "GRPC" (not (empty .Values.tls.clients)) }}
    # Streams have no size limit and no fixed duration.
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "300"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "300"
    {{- with $v.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  ingressClassName: {{ $v.className }}
  {{- with $v.tlsSecret }}
  tls:
    - hosts: [{{ $v.grpcHost }}]
      secretName: {{ . }}
  {{- end }}
  rules:
    - host: {{ $v.grpcHost }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "anvil.name" $c }}
                port: { name: api }
{{- end }}
{{- end }}
