{{- $c := dict "root" . "component" "catalogue" }}
{{- $name := include "anvil.name" $c }}
{{- $pg := .Values.postgresql }}
{{- $location := printf "postgresql.mode=%s" $pg.mode }}
{{- if .Values.compact.enabled }}
{{- $location = "compact.enabled=true" }}
{{- else if and (eq $pg.mode "cloudnativepg") (not $pg.cloudnativepg.global) }}
{{- $location = printf "%s,postgresql.cloudnativepg.global=false" $location }}
{{- end }}
{{- $recorded := lookup "v1" "ConfigMap" .Release.Namespace $name | dig "data" "location" $location }}
{{- if ne $recorded $location }}
{{- if contains "compact" (cat $recorded $location) }}
{{- fail (printf "compact.enabled cannot be changed, because the store would start empty: its catalogue was created with %s. Install a second release under another name, and copy the buckets (docs/operations/kubernetes.md)" $recorded) }}
{{- end }}
{{- fail (printf "the catalogue was created with %s. With %s the store would start with empty databases, and no object could be read. Keep the former value, or follow \"Changing the database\" in docs/operations/kubernetes.md, which moves the catalogue and deletes the ConfigMap %s" $recorded $location $name) }}
{{- end }}
# Records where the catalogue is, also after an uninstallation. Argo CD cannot look it up while it renders the chart, but
# its first wave fails to change an immutable ConfigMap, and it then applies nothing else.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
  annotations:
    {{- include "anvil.keep" . | nindent 4 }}
    argocd.argoproj.io/sync-wave: "-1"
immutable: true
data:
  location: {{ $location }}
