{{- if and .Values.console.enabled (not .Values.compact.enabled) }}
{{- $c := dict "root" . "component" "console" "service" "console-service" "values" .Values.console "spread" true }}
{{- $v := .Values.console }}
{{- $prefix := printf "%s://%s" (ternary "https" "http" (not (empty .Values.tls.clients))) (include "anvil.fullname" .) }}
{{- $gateway := printf "%s-%s" $prefix (ternary "admin" "gateway" .Values.adminGateway.enabled) }}
{{ include "anvil.serviceAccount" $c }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  replicas: {{ $v.replicas }}
  selector:
    matchLabels: {{- include "anvil.selector" $c | nindent 6 }}
  template:
    metadata: {{- include "anvil.podMetadata" $c | nindent 6 }}
    spec:
      serviceAccountName: {{ include "anvil.name" $c }}
      {{- include "anvil.podSettings" $c | nindent 6 }}
      securityContext: {{- include "anvil.podSecurity" . | nindent 8 }}
      containers:
        - name: console
          image: {{ include "anvil.image" $c }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {{- include "anvil.containerSecurity" . | nindent 12 }}
          env:
            {{- include "anvil.env" (dict "root" . "javaOptions" $v.javaOptions) | nindent 12 }}
            - name: ANVIL_CONSOLE_S3_ENDPOINT
              value: {{ $gateway }}:9000
            - name: ANVIL_CONSOLE_API_ENDPOINT
              value: {{ $gateway }}:50051
            - name: ANVIL_PUBLIC_URL
              value: {{ $v.publicS3Endpoint | default (printf "%s-gateway:9000" $prefix) | quote }}
            - name: ANVIL_TRUSTED_PROXIES
              value: {{ join "," .Values.gateway.trustedProxies | quote }}
            {{- if .Values.tls.clients }}
            - name: ANVIL_CONSOLE_CA
              value: /etc/anvil/clients-tls/ca.crt
            {{- end }}
            {{- include "anvil.extraEnv" (list $c 12) }}
          ports:
            - { name: management, containerPort: 9001 }
          {{- include "anvil.probes" . | nindent 10 }}
          resources: {{- toYaml $v.resources | nindent 12 }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- with include "anvil.tlsMounts" . | trim }}{{ . | nindent 12 }}{{ end }}
            {{- if .Values.tls.clients }}
            - { name: clients-tls, mountPath: /etc/anvil/clients-tls, readOnly: true }
            {{- end }}
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        {{- with include "anvil.tlsVolumes" . | trim }}{{ . | nindent 8 }}{{ end }}
        {{- with .Values.tls.clients }}
        - name: clients-tls
          secret:
            secretName: {{ . }}
            items: [{ key: ca.crt, path: ca.crt }]
        {{- end }}
        {{- include "anvil.extraVolumes" (list $c 8) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: http, port: 80, targetPort: management }
{{- end }}
