{{- if .Values.compact.enabled }}
{{- $c := dict "root" . "component" "gateway" }}
{{- $full := include "anvil.fullname" . }}
{{- $adminPort := ternary 50051 50052 .Values.gateway.adminApi }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}-admin
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: s3, port: 9000, targetPort: {{ $adminPort }} }
    - { name: api, port: 50051, targetPort: {{ $adminPort }} }
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}-nodes
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  clusterIP: None
  # The pods need each other to become ready.
  publishNotReadyAddresses: true
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: api, port: 50051, targetPort: api }
    - { name: gossip, port: 7443, targetPort: gossip, protocol: UDP }
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}-console
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: http, port: 80, targetPort: console }
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $full }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "anvil.selector" $c | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "anvil.selector" $c | nindent 14 }}
    - ports:
        - { port: 9000, protocol: TCP }
        {{- /* The console has pages for administrators, so clients reach it only on request. */}}
        {{- if or .Values.console.enabled (and .Values.ingress.enabled .Values.ingress.consoleHost) .Values.gateway.adminApi }}
        - { port: 9001, protocol: TCP }
        {{- end }}
        - { port: 50051, protocol: TCP }
      {{- with .Values.networkPolicy.clientsFrom }}
      from:
        - podSelector:
            matchLabels: {{- include "anvil.selector" (dict "root" $ "component" "test") | nindent 14 }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
    - ports:
        - { port: {{ $adminPort }}, protocol: TCP }
        - { port: 9001, protocol: TCP }
      from:
        - podSelector:
            matchLabels: {{- include "anvil.selector" (dict "root" $ "component" "apply") | nindent 14 }}
        {{- with .Values.networkPolicy.adminsFrom }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    - ports:
        - { port: 20052, protocol: TCP }
      {{- with .Values.networkPolicy.monitoringFrom }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- end }}
