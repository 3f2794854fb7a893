{{- $v := .Values.apply }}
{{- /* Helm would wait in vain for this Job while the store is stopped for a restore. */}}
{{- $stopped := or .Values.compact.maintenance (eq (int .Values.metadata.replicas) 0) }}
{{- if and (include "anvil.applies" .) (not $stopped) }}
{{- $c := dict "root" . "component" "apply" "values" $v "foreign" true }}
{{- if and $v.manifest $v.existingConfigMap }}
{{- fail "apply.manifest and apply.existingConfigMap are both set: remove one of them" }}
{{- end }}
{{- if not (or .Values.compact.enabled .Values.adminGateway.enabled .Values.gateway.adminApi) }}
{{- fail "apply needs the administration API: set adminGateway.enabled=true" }}
{{- end }}
{{- $gateway := include "anvil.name" (dict "root" . "component" (ternary "admin" "gateway" (or .Values.compact.enabled .Values.adminGateway.enabled))) }}
{{- with $v.manifest }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
data:
  anvil.yml: {{ ternary . (toYaml .) (kindIs "string" .) | quote }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 2
  # Its log shows the changes, or the mistakes.
  ttlSecondsAfterFinished: 86400
  template:
    metadata: {{- include "anvil.podMetadata" $c | nindent 6 }}
    spec:
      restartPolicy: Never
      {{- include "anvil.podSettings" $c | nindent 6 }}
      securityContext: {{- include "anvil.podSecurity" . | nindent 8 }}
      containers:
        - name: apply
          image: {{ include "anvil.image" $c }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {{- include "anvil.containerSecurity" . | nindent 12 }}
          command: [anvil]
          args: [apply, /etc/anvil/apply/anvil.yml, --allow, /etc/anvil/apply, --yes, --wait, 15m{{ if $v.prune }}, --prune{{ end }}]
          env:
            - name: ANVIL_ENDPOINT
              value: {{ $v.endpoint | default (printf "%s://%s:50051" (ternary "http" "https" (empty .Values.tls.clients)) $gateway) | quote }}
            {{- range $name, $key := dict "AWS_ACCESS_KEY_ID" "admin-client-id" "AWS_SECRET_ACCESS_KEY" "admin-client-secret" }}
            - name: {{ $name }}
              valueFrom:
                secretKeyRef: { name: {{ include "anvil.secretName" $ }}, key: {{ $key }} }
            {{- end }}
            {{- if .Values.tls.clients }}
            - name: ANVIL_CA_FILE
              value: /etc/anvil/clients-tls/tls.crt
            {{- end }}
            {{- include "anvil.extraEnv" (list $c 12) }}
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 512Mi }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: manifest, mountPath: /etc/anvil/apply, readOnly: true }
            {{- if .Values.tls.clients }}
            - { name: clients-tls, mountPath: /etc/anvil/clients-tls, readOnly: true }
            {{- end }}
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        - name: manifest
          projected:
            sources:
              - configMap: { name: {{ $v.existingConfigMap | default (include "anvil.name" $c) }} }
              {{- range $v.existingSecrets }}
              - secret: { name: {{ . }} }
              {{- end }}
        {{- with .Values.tls.clients }}
        - name: clients-tls
          secret:
            secretName: {{ . }}
            items: [{ key: tls.crt, path: tls.crt }]
        {{- end }}
        {{- include "anvil.extraVolumes" (list $c 8) }}
{{- end }}
