{{- if eq .Values.postgresql.mode "cloudnativepg" }}
{{- $v := .Values.postgresql.cloudnativepg }}
{{- $pods := include "anvil.podValues" (dict "root" . "values" $v) | fromYaml }}
{{- $plugin := "barman-cloud.cloudnative-pg.io" }}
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
    parameters: { max_connections: {{ int $.Values.postgresql.maxConnections | quote }} }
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
  {{- if or $pods.podLabels $pods.podAnnotations }}
  inheritedMetadata: {{- dict "labels" $pods.podLabels "annotations" $pods.podAnnotations | toYaml | nindent 4 }}
  {{- end }}
  {{- with $pods.priorityClassName }}
  priorityClassName: {{ . }}
  {{- end }}
  {{- if or $pods.nodeSelector $pods.tolerations }}
  affinity: {{- dict "nodeSelector" $pods.nodeSelector "tolerations" ($pods.tolerations | default list) | toYaml | nindent 4 }}
  {{- end }}
  {{- with $v.backup.objectStore }}
  plugins:
    - name: {{ $plugin }}
      isWALArchiver: true
      parameters: { barmanObjectName: {{ . }} }
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: {{ include "anvil.fullname" $ }}-{{ $database }}
  labels: {{- include "anvil.labels" (dict "root" $ "component" "postgres") | nindent 4 }}
spec:
  cluster: { name: {{ include "anvil.fullname" $ }}-{{ $database }} }
  schedule: {{ $v.backup.schedule | quote }}
  # The archived log is of no use before the first backup.
  immediate: true
  backupOwnerReference: cluster
  method: plugin
  pluginConfiguration: { name: {{ $plugin }} }
  {{- end }}
{{- end }}
{{- end }}
