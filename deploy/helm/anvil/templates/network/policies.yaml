{{- if and .Values.networkPolicy.enabled (not .Values.compact.enabled) }}
{{- $monitoring := .Values.networkPolicy.monitoringFrom }}
{{- $gateways := include "anvil.gateways" . | splitList "," }}
{{- $readers := concat $gateways (list "gc-worker") (ternary (list) (list "backup") (empty .Values.backup.to)) }}
{{- $callers := dict
    "gateway" (list)
    "metadata" (list (dict "ports" (list 50061) "from" (append $gateways "gc-worker")))
    "membership" (list (dict "ports" (list 50081) "from" (concat $readers (list "storage" "metadata" "membership"))))
    "storage" (list (dict "ports" (list 50071) "from" $readers))
    "gc-worker" (list) }}
{{- if eq .Values.postgresql.mode "bundled" }}
{{- $_ := set $callers "postgres" (list (dict "ports" (list 5432) "from" (ternary (list "metadata") (list "metadata" "backup") (empty .Values.backup.to)))) }}
{{- end }}
{{- if eq .Values.sharedCache.mode "bundled" }}
{{- $_ := set $callers "redis" (list (dict "ports" (list 6379) "from" $gateways)) }}
{{- end }}
{{- if .Values.adminGateway.enabled }}
{{- $_ := set $callers "admin" (list (dict "ports" (list 9000 50051) "from" (ternary (list "console") (list "console" "apply") (empty (include "anvil.applies" .))) "others" .Values.networkPolicy.adminsFrom)) }}
{{- end }}
{{- $management := dict "gateway" 20052 "admin" 20052 "metadata" 20062 "membership" 20082 "storage" 20072 "gc-worker" 20092 }}
{{- range $component, $rules := $callers }}
{{- $c := dict "root" $ "component" $component }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "anvil.selector" $c | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    {{- if eq $component "gateway" }}
    - ports:
        - { port: 9000, protocol: TCP }
        - { port: 50051, protocol: TCP }
      {{- with $.Values.networkPolicy.clientsFrom }}
      from:
        - podSelector:
            matchLabels: {{- include "anvil.selector" (dict "root" $ "component" "test") | nindent 14 }}
        {{- if include "anvil.applies" $ }}
        - podSelector:
            matchLabels: {{- include "anvil.selector" (dict "root" $ "component" "apply") | nindent 14 }}
        {{- end }}
        {{- if and $.Values.console.enabled (not $.Values.adminGateway.enabled) }}
        - podSelector:
            matchLabels: {{- include "anvil.selector" (dict "root" $ "component" "console") | nindent 14 }}
        {{- end }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- range $rule := $rules }}
    - ports:
        {{- range $rule.ports }}
        - { port: {{ . }}, protocol: TCP }
        {{- end }}
      from:
        {{- range $rule.from }}
        - podSelector:
            matchLabels: {{- include "anvil.selector" (dict "root" $ "component" .) | nindent 14 }}
        {{- end }}
        {{- with $rule.others }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    {{- end }}
    {{- if eq $component "membership" }}
    # Gossip is signed and may come from other hosts.
    - ports:
        - { port: 7443, protocol: UDP }
    {{- end }}
    {{- with get $management $component }}
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: {{ . }}, protocol: TCP }
      {{- with $monitoring }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}
{{- end }}
