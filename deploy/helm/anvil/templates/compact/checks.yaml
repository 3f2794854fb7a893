{{- if .Values.compact.enabled }}
{{- range $name, $isSet := dict
    "adminGateway.enabled" .Values.adminGateway.enabled
    "backup.to" .Values.backup.to
    "postgresql.mode" (ne .Values.postgresql.mode "bundled")
    "sharedCache.mode" (ne .Values.sharedCache.mode "none")
    "tls.clients" .Values.tls.clients
    "tls.services" .Values.tls.services }}
{{- if $isSet }}
{{- fail (printf "%s does not apply with compact.enabled: remove it, and see \"Three pods\" in docs/operations/kubernetes.md" $name) }}
{{- end }}
{{- end }}
{{- end }}
