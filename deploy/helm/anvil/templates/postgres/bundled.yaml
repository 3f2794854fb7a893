{{- if and (eq .Values.postgresql.mode "bundled") (not .Values.compact.enabled) }}
{{- $c := dict "root" . "component" "postgres" "values" .Values.postgresql.bundled "foreign" true }}
{{- $v := .Values.postgresql.bundled }}
{{- $name := include "anvil.name" $c }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
  annotations: {{- include "anvil.keep" . | nindent 4 }}
type: Opaque
# Rendering without access to the cluster generates new random values each time. An immutable Secret refuses them.
immutable: true
data:
  password: {{ $v.password | default (($kept | dig "password" "") | b64dec) | default (randAlphaNum 32) | b64enc }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
data:
  # Anvil's user cannot run programs or write files, and the superuser can sign in only inside the pod.
  databases.sql: |
    \getenv password POSTGRES_PASSWORD
    create user anvil createdb in role pg_monitor password :'password';
    alter user postgres password null;
    create database anvil_global owner anvil encoding 'UTF8' template template0;
    create database anvil_regional owner anvil encoding 'UTF8' template template0;
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- include "anvil.selector" $c | nindent 4 }}
  ports:
    - { name: postgres, port: 5432, targetPort: postgres }
---
{{ include "anvil.serviceAccount" $c }}
---
# For evaluation only: one pod, no standby, no backup.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  replicas: 1
  serviceName: {{ $name }}
  selector:
    matchLabels: {{- include "anvil.selector" $c | nindent 6 }}
  template:
    metadata: {{- include "anvil.podMetadata" $c | nindent 6 }}
    spec:
      serviceAccountName: {{ $name }}
      {{- include "anvil.podSettings" $c | nindent 6 }}
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        {{- if not (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        {{- end }}
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: postgres
          image: {{ $v.image }}
          args: [-c, max_connections={{ mul 2 (int .Values.postgresql.maxConnections) }}]
          securityContext: {{- include "anvil.containerSecurity" . | nindent 12 }}
          env:
            - { name: PGDATA, value: /var/lib/postgresql/data/pgdata }
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: { name: {{ $name }}, key: password }
            {{- include "anvil.extraEnv" (list $c 12) }}
          ports:
            - { name: postgres, containerPort: 5432 }
          startupProbe:
            exec: { command: [pg_isready, -U, anvil, -d, anvil_regional] }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          readinessProbe:
            exec: { command: [pg_isready, -U, anvil, -d, anvil_regional] }
            periodSeconds: 5
            timeoutSeconds: 5
          resources: {{- toYaml $v.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/postgresql/data }
            - { name: databases, mountPath: /docker-entrypoint-initdb.d }
            - { name: run, mountPath: /var/run/postgresql }
            - { name: run, mountPath: /tmp, subPath: tmp }
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: databases
          configMap: { name: {{ $name }} }
        - name: run
          emptyDir: { sizeLimit: 64Mi }
        {{- include "anvil.extraVolumes" (list $c 8) }}
  volumeClaimTemplates:
    - metadata:
        name: data
        annotations: {{- include "anvil.keep" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $v.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: { storage: {{ $v.storage.size }} }
{{- end }}
