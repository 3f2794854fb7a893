{{- if and .Values.storage.admissionPolicy (not .Values.compact.enabled) }}
{{- $c := dict "root" . "component" "storage" }}
{{- $name := printf "%s.%s" (include "anvil.name" $c) .Release.Namespace }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - { apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets, statefulsets/scale] }
  matchConditions:
    - name: ours
      expression: object.metadata.name.startsWith({{ include "anvil.name" $c | quote }})
  validations:
    # The annotation is on the StatefulSet, because Helm updates it before this policy.
    - expression: >-
        object.spec.replicas >= oldObject.spec.replicas
        || (has(object.metadata.annotations) && 'anvil.dev/allow-scale-down' in object.metadata.annotations)
      message: the shards on the removed nodes would be unavailable; drain them first, then upgrade with storage.allowScaleDown=true
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels: { kubernetes.io/metadata.name: {{ .Release.Namespace }} }
{{- end }}
