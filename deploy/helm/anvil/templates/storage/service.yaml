{{- if not .Values.compact.enabled }}
{{- $c := dict "root" . "component" "storage" }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}
  labels:
    {{- include "anvil.labels" $c | nindent 4 }}
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  # Metrics are also collected from pods that are not ready.
  publishNotReadyAddresses: true
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: grpc, port: 50071, targetPort: grpc }
    - { name: management, port: 20072, targetPort: management }
{{- end }}
