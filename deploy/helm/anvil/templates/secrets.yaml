{{- $full := include "anvil.fullname" . }}
{{- if not .Values.secrets.existing }}
{{- $s := .Values.secrets }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace (printf "%s-secrets" $full)).data | default dict }}
{{- range $key, $given := dict "cluster-secret" $s.clusterSecret "jwt-secret" $s.jwtSecret "encryption-key" $s.encryptionKey "admin-client-id" $s.adminClientId "admin-client-secret" $s.adminClientSecret }}
{{- $there := $kept | dig $key "" | b64dec }}
{{- if and $given $there (ne $given $there) }}
{{- fail (printf "secrets: the Secret %s-secrets already exists with another %s, and the chart does not change it. Create your own Secret with all five keys and set secrets.existing to its name. docs/operations/rotation.md explains how to change keys without downtime" $full $key) }}
{{- end }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $full }}-secrets
  labels: {{- include "anvil.labels" (dict "root" . "component" "secrets") | nindent 4 }}
  # The client secrets in the global database cannot be decrypted without the encryption key.
  annotations: {{- include "anvil.keep" . | nindent 4 }}
type: Opaque
# Rendering without access to the cluster generates new random values each time. An immutable Secret refuses them.
immutable: true
data:
  cluster-secret: {{ $s.clusterSecret | default (($kept | dig "cluster-secret" "") | b64dec) | default (randAlphaNum 48) | b64enc }}
  jwt-secret: {{ $s.jwtSecret | default (($kept | dig "jwt-secret" "") | b64dec) | default (randAlphaNum 48) | b64enc }}
  encryption-key: {{ $s.encryptionKey | default (($kept | dig "encryption-key" "") | b64dec) | default (randAlphaNum 64 | sha256sum) | b64enc }}
  admin-client-id: {{ $s.adminClientId | default (($kept | dig "admin-client-id" "") | b64dec) | default (randAlphaNum 20 | upper) | b64enc }}
  admin-client-secret: {{ $s.adminClientSecret | default (($kept | dig "admin-client-secret" "") | b64dec) | default (randAlphaNum 40) | b64enc }}
{{- end }}
{{- $pg := .Values.postgresql }}
{{- if and (ne $pg.mode "bundled") (not $pg.external.existingSecret) (or (eq $pg.mode "external") (not $pg.cloudnativepg.global)) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $full }}-databases
  labels: {{- include "anvil.labels" (dict "root" . "component" "secrets") | nindent 4 }}
  annotations: {{- include "anvil.keep" . | nindent 4 }}
type: Opaque
data:
  global-url: {{ required "postgresql.external.globalUrl: give the URL of the global database, or postgresql.external.existingSecret" $pg.external.globalUrl | b64enc }}
  {{- if eq $pg.mode "external" }}
  regional-url: {{ required "postgresql.external.regionalUrl: give the URL of this region's database, or postgresql.external.existingSecret" $pg.external.regionalUrl | b64enc }}
  {{- end }}
{{- end }}
