{{- if not .Values.compact.enabled }}
{{- range $component, $values := dict "gateway" .Values.gateway "metadata" .Values.metadata "membership" .Values.membership "storage" .Values.storage "gc-worker" .Values.gcWorker }}
{{- $c := dict "root" $ "component" $component "values" $values }}
---
{{ include "anvil.serviceAccount" $c }}
---
{{ include "anvil.disruptionBudget" $c }}
{{- if and $values.autoscaling ($values.autoscaling | default dict).enabled }}
---
{{ include "anvil.autoscaler" $c }}
{{- end }}
{{- end }}
{{- end }}
