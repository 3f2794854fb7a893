{{- if not .Values.compact.enabled }}
{{- if and .Values.adminGateway.enabled .Values.gateway.adminApi }}
{{- fail "gateway.adminApi and adminGateway.enabled are both true: set gateway.adminApi=false, so that the gateways for clients refuse administration" }}
{{- end }}
{{- $v := .Values.gateway }}
{{- range $component := include "anvil.gateways" . | splitList "," }}
{{- $admin := eq $component "admin" }}
{{- $own := ternary $.Values.adminGateway $v $admin }}
{{- $c := dict "root" $ "component" $component "service" "gateway-service" "values" $own "spread" true }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  {{- if $admin }}
  replicas: {{ $own.replicas }}
  {{- else }}
  {{- with include "anvil.replicas" $c }}
  {{ . }}
  {{- end }}
  {{- end }}
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels: {{- include "anvil.selector" $c | nindent 6 }}
  template:
    metadata: {{- include "anvil.podMetadata" $c | nindent 6 }}
    spec:
      serviceAccountName: {{ include "anvil.name" $c }}
      {{- include "anvil.podSettings" $c | nindent 6 }}
      terminationGracePeriodSeconds: 75
      securityContext: {{- include "anvil.podSecurity" $ | nindent 8 }}
      containers:
        - name: gateway
          image: {{ include "anvil.image" $c }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          securityContext: {{- include "anvil.containerSecurity" $ | nindent 12 }}
          env:
            {{- include "anvil.env" (dict "root" $ "javaOptions" $own.javaOptions "shutdownDelay" $v.shutdownDelay) | nindent 12 }}
            {{- include "anvil.zone" $ | nindent 12 }}
            - name: METADATA_ADDRS
              value: {{ include "anvil.name" (dict "root" $ "component" "metadata") }}:50061
            - name: MEMBERSHIP_ADDRS
              value: {{ include "anvil.membershipAddresses" $ }}
            - name: PUBLIC_API_ADDR
              value: $(POD_IP):50051
            - name: ANVIL_S3_DOMAIN
              value: {{ $v.s3Domain | quote }}
            - name: ANVIL_MAX_REQUESTS
              value: {{ ternary 0 $v.maxRequests $admin | quote }}
            - name: ANVIL_USER_REQUESTS_PER_SECOND
              value: {{ $v.userRequestsPerSecond | quote }}
            - name: ANVIL_TRUSTED_PROXIES
              value: {{ join "," $v.trustedProxies | quote }}
            - name: ANVIL_SIGV2
              value: {{ $v.sigV2 | quote }}
            - name: ANVIL_ADMIN_API
              value: {{ or $admin $v.adminApi | quote }}
            {{- if $admin }}
            - name: ANVIL_REPLICATION_CONCURRENCY
              value: "0"
            {{- end }}
            {{- with include "anvil.sharedCacheEnv" $ | trim }}{{ . | nindent 12 }}{{ end }}
            {{- if $.Values.tls.clients }}
            - name: ANVIL_TLS_CERTIFICATE
              value: /etc/anvil/clients-tls/tls.crt
            - name: ANVIL_TLS_KEY
              value: /etc/anvil/clients-tls/tls.key
            {{- end }}
            {{- if $.Values.tls.trustedAuthorities }}
            {{- range list "ANVIL_IDENTITY_CA" "ANVIL_EVENTS_CA" "ANVIL_REPLICATION_CA" }}
            - name: {{ . }}
              value: /etc/anvil/trusted-authorities/ca.crt
            {{- end }}
            {{- end }}
            - name: JWT_SECRET
              valueFrom:
                secretKeyRef:
                  name: {{ include "anvil.secretName" $ }}
                  key: jwt-secret
            {{- with include "anvil.acceptedSecret" (list $ "JWT_SECRET_ALSO_ACCEPTED" "jwt-secret-also-accepted") }}{{ . | nindent 12 }}{{ end }}
            - name: ANVIL_SECRET_ENCRYPTION_KEY
              valueFrom:
                secretKeyRef:
                  name: {{ include "anvil.secretName" $ }}
                  key: encryption-key
            {{- with include "anvil.acceptedSecret" (list $ "ANVIL_SECRET_DECRYPTION_KEYS" "decryption-keys") }}{{ . | nindent 12 }}{{ end }}
            {{- include "anvil.extraEnv" (list $c 12) }}
          ports:
            - { name: api, containerPort: 50051 }
            - { name: s3, containerPort: 9000 }
            - { name: management, containerPort: 20052 }
          {{- include "anvil.probes" $ | nindent 10 }}
          resources: {{- toYaml $own.resources | nindent 12 }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- with include "anvil.tlsMounts" $ | trim }}{{ . | nindent 12 }}{{ end }}
            {{- if $.Values.tls.clients }}
            - { name: clients-tls, mountPath: /etc/anvil/clients-tls, readOnly: true }
            {{- end }}
            {{- if $.Values.tls.trustedAuthorities }}
            - { name: trusted-authorities, mountPath: /etc/anvil/trusted-authorities, readOnly: true }
            {{- end }}
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        {{- with include "anvil.tlsVolumes" $ | trim }}{{ . | nindent 8 }}{{ end }}
        {{- with $.Values.tls.clients }}
        - name: clients-tls
          secret: { secretName: {{ . }}, defaultMode: 0440 }
        {{- end }}
        {{- with $.Values.tls.trustedAuthorities }}
        - name: trusted-authorities
          configMap: { name: {{ . }} }
        {{- end }}
        {{- include "anvil.extraVolumes" (list $c 8) }}
{{- end }}
{{- end }}
