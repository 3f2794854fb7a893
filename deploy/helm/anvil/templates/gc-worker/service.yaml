{{- if not .Values.compact.enabled }}
{{- $c := dict "root" . "component" "gc-worker" }}
# Only for metrics. Workers have no gRPC services.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}
  labels:
    {{- include "anvil.labels" $c | nindent 4 }}
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: management, port: 20092, targetPort: management }
{{- end }}
