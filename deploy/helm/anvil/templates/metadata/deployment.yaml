{{- if not .Values.compact.enabled }}
{{- $c := dict "root" . "component" "metadata" "service" "metadata-service" "values" .Values.metadata "spread" true }}
{{- $v := .Values.metadata }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  {{- with include "anvil.replicas" $c }}
  {{ . }}
  {{- end }}
  progressDeadlineSeconds: 86400
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels: {{- include "anvil.selector" $c | nindent 6 }}
  template:
    metadata: {{- include "anvil.podMetadata" $c | nindent 6 }}
    spec:
      serviceAccountName: {{ include "anvil.name" $c }}
      {{- include "anvil.podSettings" $c | nindent 6 }}
      terminationGracePeriodSeconds: 60
      securityContext: {{- include "anvil.podSecurity" . | nindent 8 }}
      containers:
        - name: metadata
          image: {{ include "anvil.image" $c }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {{- include "anvil.containerSecurity" . | nindent 12 }}
          {{- if .Values.backup.to }}
          # Objects that the drives lack are read from the backups.
          envFrom:
            - secretRef: { name: {{ .Values.backup.existingSecret | quote }} }
          {{- end }}
          env:
            {{- include "anvil.env" (dict "root" . "javaOptions" $v.javaOptions "shutdownDelay" $v.shutdownDelay) | nindent 12 }}
            {{- include "anvil.databaseEnv" . | trim | nindent 12 }}
            {{- include "anvil.zone" . | nindent 12 }}
            - name: MEMBERSHIP_ADDRS
              value: {{ include "anvil.membershipAddresses" . }}
            {{- if .Values.backup.to }}
            - name: ANVIL_BACKUP_EVERY
              value: {{ .Values.backup.every | quote }}
            {{- if .Values.tls.trustedAuthorities }}
            - name: ANVIL_BACKUP_CA
              value: /etc/anvil/trusted-authorities/ca.crt
            {{- end }}
            {{- end }}
            - name: ANVIL_DATABASE_POOL_SIZE
              value: {{ $v.poolSize | quote }}
            - name: ANVIL_SECRET_ENCRYPTION_KEY
              valueFrom:
                secretKeyRef:
                  name: {{ include "anvil.secretName" . }}
                  key: encryption-key
            {{- with include "anvil.acceptedSecret" (list . "ANVIL_SECRET_DECRYPTION_KEYS" "decryption-keys") }}{{ . | nindent 12 }}{{ end }}
            - name: ANVIL_ADMIN_CLIENT_ID
              valueFrom:
                secretKeyRef:
                  name: {{ include "anvil.secretName" . }}
                  key: admin-client-id
            - name: ANVIL_ADMIN_CLIENT_SECRET
              valueFrom:
                secretKeyRef:
                  name: {{ include "anvil.secretName" . }}
                  key: admin-client-secret
            {{- include "anvil.extraEnv" (list $c 12) }}
          ports:
            - { name: grpc, containerPort: 50061 }
            - { name: management, containerPort: 20062 }
          # The start includes the migrations, which may take up to a day in a large catalogue.
          {{- include "anvil.probes" . | replace "failureThreshold: 300" "failureThreshold: 43200" | nindent 10 }}
          resources: {{- toYaml $v.resources | nindent 12 }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- with include "anvil.tlsMounts" . | trim }}{{ . | nindent 12 }}{{ end }}
            {{- if and .Values.backup.to .Values.tls.trustedAuthorities }}
            - { name: trusted-authorities, mountPath: /etc/anvil/trusted-authorities, readOnly: true }
            {{- end }}
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        {{- with include "anvil.tlsVolumes" . | trim }}{{ . | nindent 8 }}{{ end }}
        {{- if and .Values.backup.to .Values.tls.trustedAuthorities }}
        - name: trusted-authorities
          configMap: { name: {{ .Values.tls.trustedAuthorities }} }
        {{- end }}
        {{- include "anvil.extraVolumes" (list $c 8) }}
{{- end }}
