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
# The other services register with any pod, and try again if it does not answer.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}-any
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  # For a Service without endpoints, kube-proxy rejects connections in a way that keeps Netty's thread busy for a second.
  # At the start of a cluster, all waiting pods would then take the processors from the membership services.
  publishNotReadyAddresses: true
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: grpc, port: 50081, targetPort: grpc }
{{- end }}
