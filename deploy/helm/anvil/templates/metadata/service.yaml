{{- if not .Values.compact.enabled }}
{{- $c := dict "root" . "component" "metadata" }}
# Headless, because gRPC clients keep their connections: they resolve all pods and balance the calls themselves.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}
  labels:
    {{- include "anvil.labels" $c | nindent 4 }}
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: grpc, port: 50061, targetPort: grpc }
    - { name: management, port: 20062, targetPort: management }
{{- end }}
