{{- if not .Values.compact.enabled }}
{{- $c := dict "root" . "component" "membership" }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}
  labels:
    {{- include "anvil.labels" $c | nindent 4 }}
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  # Peers must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: grpc, port: 50081, targetPort: grpc }
    - { name: management, port: 20082, targetPort: management }
    - { name: gossip, port: 7443, targetPort: gossip, protocol: UDP }
---
# The other services register with any pod that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}-any
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: grpc, port: 50081, targetPort: grpc }
{{- end }}
