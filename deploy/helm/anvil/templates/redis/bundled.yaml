{{- if eq .Values.sharedCache.mode "bundled" }}
{{- $c := dict "root" . "component" "redis" "values" .Values.sharedCache.bundled "foreign" true }}
{{- $v := .Values.sharedCache.bundled }}
{{- $name := include "anvil.name" $c }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
type: Opaque
# Rendering without access to the cluster generates new random values each time. An immutable Secret refuses them.
immutable: true
data:
  password: {{ $v.password | default (($kept | dig "password" "") | b64dec) | default (randAlphaNum 32) | b64enc }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: redis, port: 6379, targetPort: redis }
---
{{ include "anvil.serviceAccount" $c }}
---
# One pod without a volume is sufficient: entries are valid for less than a second, and gateways work without them.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels: {{- include "anvil.selector" $c | nindent 6 }}
  template:
    metadata: {{- include "anvil.podMetadata" $c | nindent 6 }}
    spec:
      serviceAccountName: {{ $name }}
      {{- include "anvil.podSettings" $c | nindent 6 }}
      securityContext: {{- include "anvil.podSecurity" . | nindent 8 }}
      containers:
        - name: redis
          image: {{ $v.image }}
          command: [redis-server]
          args: [--requirepass, $(REDIS_PASSWORD), --save, "", --maxmemory, 128mb, --maxmemory-policy, allkeys-lru]
          securityContext: {{- include "anvil.containerSecurity" . | nindent 12 }}
          env:
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef: { name: {{ $name }}, key: password }
            {{- include "anvil.extraEnv" (list $c 12) }}
          ports:
            - { name: redis, containerPort: 6379 }
          readinessProbe:
            tcpSocket: { port: redis }
            periodSeconds: 5
          resources: {{- toYaml $v.resources | nindent 12 }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 16Mi }
        {{- include "anvil.extraVolumes" (list $c 8) }}
{{- end }}
