{{- if not .Values.compact.enabled }}
{{- $c := dict "root" . "component" "storage" "service" "storage-node-service" "values" .Values.storage "spread" true }}
{{- $v := .Values.storage }}
{{- $sets := list (dict "suffix" "" "zone" "" "group" "default" "replicas" $v.replicas "values" $v) }}
{{- if $v.zones }}
{{- $sets = list }}
{{- range $v.zones }}
{{- $sets = append $sets (dict "suffix" (printf "-%s" .name) "zone" .name "group" "default" "replicas" .replicas "values" $v) }}
{{- end }}
{{- end }}
{{- range $v.groups }}
{{- $own := pick . "drives" "resources" "nodeSelector" "tolerations" }}
{{- $sets = append $sets (dict "suffix" (printf "-%s" .name) "zone" (.zone | default "") "group" .name "replicas" .replicas "values" (mergeOverwrite (deepCopy $v) $own)) }}
{{- end }}
{{- $wanted := dict }}
{{- $nodes := 0 }}
{{- $drives := 0 }}
{{- range $sets }}
{{- if hasKey $wanted (printf "%s%s" (include "anvil.name" $c) .suffix) }}
{{- fail (printf "storage.zones and storage.groups need different names, but two are called %s" (trimPrefix "-" .suffix)) }}
{{- end }}
{{- $drives = add $drives (mul .replicas .values.drives.count) }}
{{- $_ := set $wanted (printf "%s%s" (include "anvil.name" $c) .suffix) (int .replicas) }}
{{- $nodes = add $nodes .replicas }}
{{- end }}
{{- if not $v.allowScaleDown }}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
{{- $labels := .metadata.labels | default dict }}
{{- if and (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (eq (get $labels "app.kubernetes.io/component") "storage") }}
{{- $left := get $wanted .metadata.name | default 0 | int }}
{{- if lt $left (int .spec.replicas) }}
{{- fail (printf "storage: %s has %d nodes and would get %d. The shards on the others would be unavailable: drain them first (docs/operations/kubernetes.md), then upgrade with storage.allowScaleDown=true" .metadata.name (int .spec.replicas) $left) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $bearable := include "anvil.bearableNodes" (dict "nodes" $nodes "drives" $drives) | int }}
{{- if gt (int $v.disruptionBudget.maxUnavailable) (max 1 $bearable) }}
{{- fail (printf "storage.disruptionBudget.maxUnavailable: %d nodes may be unavailable at once, but objects on %d nodes tolerate the loss of only %d" (int $v.disruptionBudget.maxUnavailable) $nodes $bearable) }}
{{- end }}
{{- range $set := $sets }}
{{- $name := printf "%s%s" (include "anvil.name" $c) $set.suffix }}
{{- $v := $set.values }}
{{- $c := merge (pick $set "zone" "group" "values") (omit $c "values") }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "anvil.labels" $c | nindent 4 }}
  {{- if $v.allowScaleDown }}
  annotations: { anvil.dev/allow-scale-down: "true" }
  {{- end }}
spec:
  replicas: {{ $set.replicas }}
  serviceName: {{ include "anvil.name" $c }}
  podManagementPolicy: Parallel
  {{- if gt (len $sets) 1 }}
  # Rolling updates would stop a pod of every set at once. Delete them one by one (docs/operations/kubernetes.md).
  updateStrategy: { type: OnDelete }
  {{- else }}
  # If this is omitted, Kubernetes adds a field that prevents a later change to OnDelete.
  updateStrategy: { type: RollingUpdate }
  {{- end }}
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels:
      {{- include "anvil.selector" $c | nindent 6 }}
      {{- with $set.zone }}
      anvil.dev/zone: {{ . }}
      {{- end }}
      anvil.dev/group: {{ $set.group }}
  template:
    metadata: {{- include "anvil.podMetadata" $c | nindent 6 }}
    spec:
      serviceAccountName: {{ include "anvil.name" $c }}
      {{- include "anvil.podSettings" $c | nindent 6 }}
      terminationGracePeriodSeconds: 60
      securityContext: {{- include "anvil.podSecurity" $ | nindent 8 }}
      containers:
        - name: storage
          image: {{ include "anvil.image" $c }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          securityContext: {{- include "anvil.containerSecurity" $ | nindent 12 }}
          env:
            {{- include "anvil.env" (dict "root" $ "javaOptions" $v.javaOptions "shutdownDelay" $v.shutdownDelay) | nindent 12 }}
            {{- if $set.zone }}
            - name: ANVIL_ZONE
              value: {{ $set.zone }}
            {{- else }}
            {{- include "anvil.zone" $ | nindent 12 }}
            {{- end }}
            - name: MEMBERSHIP_ADDRS
              value: {{ include "anvil.membershipAddresses" $ }}
            # Not a name, for which the DNS would return the address of the former pod for up to a minute.
            - name: PUBLIC_GRPC_ADDR
              value: $(POD_IP):50071
            - name: ANVIL_STORAGE_DRIVES
              value: {{ range $i := until (int $v.drives.count) }}{{ if $i }},{{ end }}/drives/{{ add1 $i }}{{ end }}
            {{- include "anvil.extraEnv" (list $c 12) }}
          ports:
            - { name: grpc, containerPort: 50071 }
            - { name: management, containerPort: 20072 }
          {{- /* A pod is ready when the next may stop: its drives have loaded, the gateways reach it, and repairs have ended. */}}
          {{- include "anvil.probes" $ | replace "health/readiness" "health/rollout" | nindent 10 }}
          resources: {{- include "anvil.storageResources" $v | nindent 12 }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- range $i := until (int $v.drives.count) }}
            # A subfolder, because the root of the volume may contain lost+found.
            - { name: drive-{{ add1 $i }}, mountPath: /drives/{{ add1 $i }}, subPath: anvil }
            {{- end }}
            {{- with include "anvil.tlsMounts" $ | trim }}{{ . | nindent 12 }}{{ end }}
            {{- include "anvil.extraVolumeMounts" (list $c 12) }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        {{- with include "anvil.tlsVolumes" $ | trim }}{{ . | nindent 8 }}{{ end }}
        {{- include "anvil.extraVolumes" (list $c 8) }}
  volumeClaimTemplates:
    {{- range $i := until (int $v.drives.count) }}
    - metadata:
        name: drive-{{ add1 $i }}
        annotations: {{- include "anvil.keep" $ | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $v.drives.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: { storage: {{ $v.drives.size }} }
    {{- end }}
{{- end }}
{{- end }}
