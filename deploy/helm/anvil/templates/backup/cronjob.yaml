{{- if .Values.backup.to }}
{{- $c := dict "root" . "component" "backup" "values" .Values.backup }}
{{- $v := .Values.backup }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  schedule: {{ $v.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      template:
        metadata: {{- include "anvil.podMetadata" $c | nindent 10 }}
        spec:
          restartPolicy: Never
          {{- include "anvil.podSettings" $c | nindent 10 }}
          # The first process of the pod then removes the ended processes of the temporary PostgreSQL.
          shareProcessNamespace: true
          securityContext: {{- include "anvil.podSecurity" . | nindent 12 }}
          containers:
            - name: backup
              image: {{ include "anvil.image" $c }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              securityContext: {{- include "anvil.containerSecurity" . | nindent 16 }}
              args: [backup, create, --keep, {{ $v.keep | quote }}]
              envFrom:
                - secretRef:
                    name: {{ required "backup.existingSecret: give a Secret with ANVIL_BACKUP_ACCESS_KEY and ANVIL_BACKUP_SECRET_KEY" $v.existingSecret }}
              env:
                - name: ANVIL_BACKUP_TO
                  value: {{ $v.to | quote }}
                {{- if $v.catalogueOnly }}
                - name: ANVIL_BACKUP_CATALOGUE_ONLY
                  value: "true"
                {{- end }}
                # The objects are read from the storage pods.
                {{- include "anvil.env" (dict "root" .) | nindent 16 }}
                - name: MEMBERSHIP_ADDRS
                  value: {{ include "anvil.membershipAddresses" . }}
                {{- include "anvil.databaseEnv" . | trim | nindent 16 }}
                - name: ANVIL_SECRET_ENCRYPTION_KEY
                  valueFrom:
                    secretKeyRef:
                      name: {{ include "anvil.secretName" . }}
                      key: encryption-key
                {{- with include "anvil.acceptedSecret" (list . "ANVIL_SECRET_DECRYPTION_KEYS" "decryption-keys") }}{{ . | nindent 16 }}{{ end }}
                {{- if .Values.tls.trustedAuthorities }}
                - name: ANVIL_BACKUP_CA
                  value: /etc/anvil/trusted-authorities/ca.crt
                {{- end }}
                {{- include "anvil.extraEnv" (list $c 16) }}
              resources: {{- toYaml $v.resources | nindent 16 }}
              volumeMounts:
                - { name: tmp, mountPath: /tmp }
                - { name: data, mountPath: /data }
                {{- with include "anvil.tlsMounts" . | trim }}{{ . | nindent 16 }}{{ end }}
                {{- if .Values.tls.trustedAuthorities }}
                - { name: trusted-authorities, mountPath: /etc/anvil/trusted-authorities, readOnly: true }
                {{- end }}
                {{- include "anvil.extraVolumeMounts" (list $c 16) }}
          volumes:
            - name: tmp
              emptyDir: { sizeLimit: 256Mi }
            # Each backup is tested by a restore into this volume.
            - name: data
              emptyDir: {}
            {{- with include "anvil.tlsVolumes" . | trim }}{{ . | nindent 12 }}{{ end }}
            {{- with .Values.tls.trustedAuthorities }}
            - name: trusted-authorities
              configMap: { name: {{ . }} }
            {{- end }}
            {{- include "anvil.extraVolumes" (list $c 12) }}
{{- end }}
