{{- if .Values.compact.enabled }}
{{- /* The pods have the labels of gateways, so that the Services, routes and monitors of the other mode lead to them. */}}
{{- $v := .Values.compact }}
{{- $c := dict "root" . "component" "gateway" "values" $v "spread" true }}
{{- $full := include "anvil.fullname" . }}
{{- $domain := printf "%s-nodes.%s.svc" $full .Release.Namespace }}
{{- $catalogue := list }}
{{- $gossip := list }}
{{- range $i := until 3 }}
{{- $catalogue = append $catalogue (printf "%s-%d.%s:50051" $full $i $domain) }}
{{- $gossip = append $gossip (printf "/dns4/%s-%d.%s/udp/7443/quic-v1" $full $i $domain) }}
{{- end }}
{{- $claims := dict "data" $v.data }}
{{- range $i := until (int $v.drives.count) }}
{{- $_ := set $claims (printf "drive-%d" (add1 $i)) $v.drives }}
{{- end }}
{{ include "anvil.serviceAccount" $c }}
---
{{ include "anvil.disruptionBudget" (dict "root" . "component" "gateway" "values" (dict "disruptionBudget" (dict "maxUnavailable" 1))) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $full }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  replicas: 3
  serviceName: {{ $full }}-nodes
  # No pod becomes ready alone.
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: {{- include "anvil.selector" $c | nindent 6 }}
  template:
    metadata: {{- include "anvil.podMetadata" $c | nindent 6 }}
    spec:
      serviceAccountName: {{ include "anvil.name" $c }}
      {{- include "anvil.podSettings" $c | nindent 6 }}
      # The pause container then removes ended processes of PostgreSQL, which could not be started again beside them.
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 120
      securityContext: {{- omit (include "anvil.podSecurity" . | fromYaml) "runAsUser" "runAsGroup" | toYaml | nindent 8 }}
      containers:
        - name: anvil
          image: {{ include "anvil.image" $c }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {{- include "anvil.containerSecurity" . | nindent 12 }}
          {{- if $v.maintenance }}
          command: [sleep, infinity]
          {{- else }}
          args: [up]
          {{- end }}
          env:
            {{- include "anvil.env" (dict "root" . "javaOptions" $v.javaOptions "shutdownDelay" .Values.gateway.shutdownDelay) | nindent 12 }}
            {{- include "anvil.zone" . | nindent 12 }}
            {{- range $name, $value := dict
                "ANVIL_NETWORK" (printf "$(POD_NAME).%s" $domain)
                "ANVIL_CATALOGUE_ADDRS" (join "," $catalogue)
                "BOOTSTRAP_ADDRS" (join "," $gossip)
                "ENABLE_MDNS" false
                "MANAGEMENT_BIND_ADDR" "0.0.0.0:20052"
                "ANVIL_ADMIN_BIND_ADDR" (ternary "" "0.0.0.0:50052" .Values.gateway.adminApi)
                "ANVIL_DRIVES" $v.drives.count
                "ANVIL_S3_DOMAIN" .Values.gateway.s3Domain
                "ANVIL_MAX_REQUESTS" .Values.gateway.maxRequests
                "ANVIL_USER_REQUESTS_PER_SECOND" .Values.gateway.userRequestsPerSecond
                "ANVIL_TRUSTED_PROXIES" (join "," .Values.gateway.trustedProxies)
                "ANVIL_SIGV2" .Values.gateway.sigV2
                "ANVIL_PUBLIC_URL" (.Values.console.publicS3Endpoint | default (printf "http://%s-gateway:9000" $full)) }}
            - name: {{ $name }}
              value: {{ $value | quote }}
            {{- end }}
            {{- range $name, $key := dict "JWT_SECRET" "jwt-secret" "ANVIL_SECRET_ENCRYPTION_KEY" "encryption-key" "ANVIL_ADMIN_CLIENT_ID" "admin-client-id" "ANVIL_ADMIN_CLIENT_SECRET" "admin-client-secret" }}
            - name: {{ $name }}
              valueFrom:
                secretKeyRef: { name: {{ include "anvil.secretName" $ }}, key: {{ $key }} }
            {{- end }}
            {{- with include "anvil.acceptedSecret" (list $ "JWT_SECRET_ALSO_ACCEPTED" "jwt-secret-also-accepted") }}{{ . | nindent 12 }}{{ end }}
            {{- with include "anvil.acceptedSecret" (list $ "ANVIL_SECRET_DECRYPTION_KEYS" "decryption-keys") }}{{ . | nindent 12 }}{{ end }}
            {{- if .Values.tls.trustedAuthorities }}
            {{- range list "ANVIL_IDENTITY_CA" "ANVIL_EVENTS_CA" "ANVIL_REPLICATION_CA" "ANVIL_BACKUP_CA" }}
            - name: {{ . }}
              value: /etc/anvil/trusted-authorities/ca.crt
            {{- end }}
            {{- end }}
            {{- include "anvil.extraEnv" (list $c 12) }}
          ports:
            - { name: api, containerPort: 50051 }
            - { name: s3, containerPort: 9000 }
            - { name: console, containerPort: 9001 }
            - { name: management, containerPort: 20052 }
            - { name: gossip, containerPort: 7443, protocol: UDP }
          {{- if not $v.maintenance }}
          # No HTTP port answers before there is a primary, so a pod may wait a day for the others. It writes anvil.env
          # at the end of its start. An upgrade also waits while one of its drives is loading.
          startupProbe:
            exec:
              command:
                - sh
                - -c
                - >-
                  curl -fsS -o /dev/null "$HEALTH_URL" && test -e /data/anvil.env &&
                  ! curl -sS "${HEALTH_URL%/*}/services" | grep -q LOADING
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 28800
          # Upgrades and evictions must not take a second pod while this one is still copying the catalogue.
          {{- omit (include "anvil.probes" . | replace "/readiness" "/rollout" | fromYaml) "startupProbe" | toYaml | nindent 10 }}
          {{- end }}
          resources: {{- toYaml $v.resources | nindent 12 }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            # Subfolders, because the root of a volume may contain lost+found.
            {{- range $name, $_ := $claims }}
            - { name: {{ $name }}, mountPath: /data{{ if ne $name "data" }}/drives/{{ $name }}{{ end }}, subPath: anvil }
            {{- end }}
            {{- if .Values.tls.trustedAuthorities }}
            - { name: trusted-authorities, mountPath: /etc/anvil/trusted-authorities, readOnly: true }
            {{- end }}
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        {{- with .Values.tls.trustedAuthorities }}
        - name: trusted-authorities
          configMap: { name: {{ . }} }
        {{- end }}
        {{- include "anvil.extraVolumes" (list $c 8) }}
  volumeClaimTemplates:
    {{- range $name, $claim := $claims }}
    - metadata:
        name: {{ $name }}
        annotations: {{- include "anvil.keep" $ | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $claim.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: { storage: {{ $claim.size }} }
    {{- end }}
{{- end }}
