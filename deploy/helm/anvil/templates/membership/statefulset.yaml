{{- if not .Values.compact.enabled }}
{{- $c := dict "root" . "component" "membership" "service" "membership-service" "values" .Values.membership "spread" true }}
{{- $v := .Values.membership }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
spec:
  replicas: {{ $v.replicas }}
  serviceName: {{ include "anvil.name" $c }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "anvil.selector" $c | nindent 6 }}
  template:
    metadata: {{- include "anvil.podMetadata" $c | nindent 6 }}
    spec:
      serviceAccountName: {{ include "anvil.name" $c }}
      {{- include "anvil.podSettings" $c | nindent 6 }}
      terminationGracePeriodSeconds: 30
      securityContext: {{- include "anvil.podSecurity" . | nindent 8 }}
      containers:
        - name: membership
          image: {{ include "anvil.image" $c }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {{- include "anvil.containerSecurity" . | nindent 12 }}
          env:
            {{- include "anvil.env" (dict "root" . "javaOptions" $v.javaOptions) | nindent 12 }}
            {{- include "anvil.zone" . | nindent 12 }}
            - name: PUBLIC_GRPC_ADDR
              value: $(POD_NAME).{{ include "anvil.name" $c }}:50081
            - name: ANVIL_MEMBERSHIP_DATA
              value: /data
            - name: CLUSTER_LISTEN_ADDR
              value: /ip4/0.0.0.0/udp/7443/quic-v1
            # Peers remember this address, so a replaced pod finds them even while the DNS has their former ones.
            - name: PUBLIC_CLUSTER_ADDRS
              value: /ip4/$(POD_IP)/udp/7443/quic-v1
            - name: BOOTSTRAP_ADDRS
              value: {{ include "anvil.bootstrapAddresses" . }}
            - name: ENABLE_MDNS
              value: "false"
            {{- include "anvil.extraEnv" (list $c 12) }}
          ports:
            - { name: grpc, containerPort: 50081 }
            - { name: management, containerPort: 20082 }
            - { name: gossip, containerPort: 7443, protocol: UDP }
          {{- include "anvil.probes" . | nindent 10 }}
          resources: {{- toYaml $v.resources | nindent 12 }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- with include "anvil.tlsMounts" . | trim }}{{ . | nindent 12 }}{{ end }}
            - { name: data, mountPath: /data }
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        {{- with include "anvil.tlsVolumes" . | trim }}{{ . | nindent 8 }}{{ end }}
        {{- include "anvil.extraVolumes" (list $c 8) }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $v.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: { storage: {{ $v.storage.size }} }
{{- end }}
