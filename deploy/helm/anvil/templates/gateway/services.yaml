{{- $c := dict "root" . "component" "gateway" }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
  {{- with .Values.gateway.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.gateway.service.type }}
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: s3, port: 9000, targetPort: s3 }
    # The public gRPC API. The port also serves S3.
    - { name: api, port: 50051, targetPort: api }
{{- if .Values.adminGateway.enabled }}
{{- $c := dict "root" . "component" "admin" "values" .Values.adminGateway }}
---
{{ include "anvil.serviceAccount" $c }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: s3, port: 9000, targetPort: s3 }
    - { name: api, port: 50051, targetPort: api }
{{- end }}
{{- range include "anvil.gateways" . | splitList "," }}
{{- $c := dict "root" $ "component" . }}
---
# A separate Service, so that health and metrics are not published with the Service for clients.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}-management
  labels:
    {{- include "anvil.labels" $c | nindent 4 }}
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: management, port: 20052, targetPort: management }
{{- end }}
