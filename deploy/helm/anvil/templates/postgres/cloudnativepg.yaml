{{- if eq .Values.postgresql.mode "cloudnativepg" }}
{{- $v := .Values.postgresql.cloudnativepg }}
{{- $databases := list "regional" }}
{{- if $v.global }}{{ $databases = list "global" "regional" }}{{ end }}
{{- range $database := $databases }}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: {{ include "anvil.fullname" $ }}-{{ $database }}
  labels: {{- include "anvil.labels" (dict "root" $ "component" "postgres") | nindent 4 }}
  # The operator deletes the volumes of a cluster together with it.
  annotations: {{- include "anvil.keep" $ | nindent 4 }}
spec:
  instances: {{ $v.instances }}
  {{- with $v.imageName }}
  imageName: {{ . }}
  {{- end }}
  postgresql:
    parameters: { max_connections: {{ include "anvil.databaseConnections" $ | quote }} }
    {{- if gt (int $v.instances) 1 }}
    # With synchronous replication no acknowledged write is lost with the primary.
    synchronous: { method: any, number: 1 }
    {{- end }}
  bootstrap:
    initdb: { database: anvil_{{ $database }}, owner: anvil, encoding: UTF8, postInitApplicationSQL: ["grant pg_monitor to anvil"] }
  storage:
    size: {{ $v.storage.size }}
    {{- with $v.storage.className }}
    storageClass: {{ . }}
    {{- end }}
  resources: {{- toYaml $v.resources | nindent 4 }}
  {{- with $v.backup }}
  backup: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
{{- end }}
