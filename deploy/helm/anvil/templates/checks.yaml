{{- /* Refuses values that contradict each other, or that would have no effect. */}}
{{- $v := .Values }}
{{- $pg := $v.postgresql }}

{{- /* For each value or section that is not used, the reason. */}}
{{- $unused := dict }}
{{- if $v.secrets.existing }}
{{- range $key := keys (omit $v.secrets "existing") }}
{{- $_ := set $unused (printf "secrets.%s" $key) "with secrets.existing, whose values are used" }}
{{- end }}
{{- end }}
{{- range $name := list "ingress" "gatewayApi" "adminGateway" }}
{{- if not (get $v $name).enabled }}
{{- $_ := set $unused $name (printf "without %s.enabled=true" $name) }}
{{- end }}
{{- end }}
{{- if not (include "anvil.applies" .) }}
{{- $_ := set $unused "apply" "without apply.manifest or apply.existingConfigMap" }}
{{- end }}
{{- if $v.compact.enabled }}
{{- $reason := "with compact.enabled, whose pods are configured in `compact`" }}
{{- range list "adminGateway" "backup" "gcWorker" "membership" "metadata" "postgresql.mode" "postgresql.maxConnections" "postgresql.bundled.storage" "postgresql.bundled.resources" "postgresql.cloudnativepg" "postgresql.external" "sharedCache" "storage" "tls.clients" "tls.services" }}
{{- $_ := set $unused . $reason }}
{{- end }}
{{- range $key := keys (omit $v.gateway "s3Domain" "maxRequests" "userRequestsPerSecond" "trustedProxies" "sigV2" "adminApi" "shutdownDelay" "service") }}
{{- $_ := set $unused (printf "gateway.%s" $key) $reason }}
{{- end }}
{{- range $key := keys (omit $v.console "enabled" "publicS3Endpoint") }}
{{- $_ := set $unused (printf "console.%s" $key) $reason }}
{{- end }}
{{- else }}
{{- $_ := set $unused "compact" "without compact.enabled=true" }}
{{- if $v.storage.zones }}
{{- $_ := set $unused "storage.replicas" "with storage.zones, each of which has its own replicas" }}
{{- end }}
{{- range $name := list "gateway" "metadata" "gcWorker" }}
{{- if (get $v $name).autoscaling.enabled }}
{{- $_ := set $unused (printf "%s.replicas" $name) (printf "with %s.autoscaling, which has min and max" $name) }}
{{- else }}
{{- $_ := set $unused (printf "%s.autoscaling" $name) (printf "without %s.autoscaling.enabled=true" $name) }}
{{- end }}
{{- end }}
{{- if not $v.console.enabled }}
{{- $_ := set $unused "console" "without console.enabled=true" }}
{{- end }}
{{- if not $v.backup.to }}
{{- $_ := set $unused "backup" "without backup.to, so there would be no backups" }}
{{- end }}
{{- if eq $pg.mode "bundled" }}
{{- $_ := set $unused "postgresql.cloudnativepg" "without postgresql.mode=cloudnativepg" }}
{{- $_ := set $unused "postgresql.external" "without postgresql.mode=external" }}
{{- else if eq $pg.mode "external" }}
{{- $_ := set $unused "postgresql.maxConnections" "with postgresql.mode=external" }}
{{- else if not $pg.cloudnativepg.backup.objectStore }}
{{- $_ := set $unused "postgresql.cloudnativepg.backup" "without an objectStore, so there would be no backups" }}
{{- end }}
{{- if ne $v.sharedCache.mode "external" }}
{{- $_ := set $unused "sharedCache.external" "without sharedCache.mode=external" }}
{{- end }}
{{- end }}

{{- /* Templates cannot read values.yaml, so defaults.yaml is a link to it. */}}
{{- $defaults := .Files.Get "defaults.yaml" | fromYaml }}
{{- range $path, $reason := $unused }}
{{- $value := $v }}
{{- $default := $defaults }}
{{- range splitList "." $path }}
{{- $value = get $value . }}
{{- $default = get $default . }}
{{- end }}
{{- include "anvil.requireDefault" (dict "path" $path "value" $value "default" $default "reason" $reason) }}
{{- end }}

{{- range $name := list "gateway" "metadata" "membership" }}
{{- $service := get $v $name }}
{{- $scaling := $service.autoscaling | default (dict "enabled" false) }}
{{- $pods := int (ternary $scaling.min $service.replicas $scaling.enabled) }}
{{- $evicted := int $service.disruptionBudget.maxUnavailable }}
{{- /* A budget of one is accepted for a single pod, because its machine could otherwise never be drained. */}}
{{- if and (gt $evicted 1) (ge $evicted $pods) (gt $pods 0) }}
{{- fail (printf "%s.disruptionBudget.maxUnavailable: all %d pods could be evicted at once. Choose a lower number" $name $pods) }}
{{- end }}
{{- end }}

{{- if and (ne $pg.mode "external") (not $v.compact.enabled) }}
{{- /* Two more pods can exist during an update, and each has two connections beside its pool. */}}
{{- $pods := int (ternary $v.metadata.autoscaling.max $v.metadata.replicas $v.metadata.autoscaling.enabled) }}
{{- $needed := mul (add $pods 2) (add (int $v.metadata.poolSize) 2) }}
{{- if gt $needed (int $pg.maxConnections) }}
{{- fail (printf "%d metadata pods need up to %d connections to each database: raise postgresql.maxConnections, which restarts PostgreSQL, or lower metadata.poolSize" $pods $needed) }}
{{- end }}
{{- end }}
