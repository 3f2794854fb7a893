{{- if not .Values.compact.enabled }}
{{- $c := dict "root" . "component" "gc-worker" "service" "gc-worker-service" "values" .Values.gcWorker "spread" true }}
{{- $v := .Values.gcWorker }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  {{- with include "anvil.replicas" $c }}
  {{ . }}
  {{- end }}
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
        - name: gc-worker
          image: {{ include "anvil.image" $c }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {{- include "anvil.containerSecurity" . | nindent 12 }}
          env:
            {{- include "anvil.env" (dict "root" . "javaOptions" $v.javaOptions "shutdownDelay" $v.shutdownDelay) | nindent 12 }}
            {{- include "anvil.zone" . | nindent 12 }}
            - name: METADATA_ADDRS
              value: {{ include "anvil.name" (dict "root" . "component" "metadata") }}:50061
            - name: MEMBERSHIP_ADDRS
              value: {{ include "anvil.membershipAddresses" . }}
            - name: ANVIL_WORKER_CONCURRENCY
              value: {{ $v.concurrency | quote }}
            {{- include "anvil.extraEnv" (list $c 12) }}
          ports:
            - { name: management, containerPort: 20092 }
          {{- include "anvil.probes" . | nindent 10 }}
          resources: {{- toYaml $v.resources | nindent 12 }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- with include "anvil.tlsMounts" . | trim }}{{ . | nindent 12 }}{{ end }}
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        {{- with include "anvil.tlsVolumes" . | trim }}{{ . | nindent 8 }}{{ end }}
        {{- include "anvil.extraVolumes" (list $c 8) }}
{{- end }}
