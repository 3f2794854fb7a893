{{- define "anvil.fullname" -}}
{{- if contains "anvil" .Release.Name -}}{{ .Release.Name | trunc 40 | trimSuffix "-" }}{{- else -}}{{ printf "%s-anvil" .Release.Name | trunc 40 | trimSuffix "-" }}{{- end -}}
{{- end -}}

{{/* Argument: a dict with root and component. */}}
{{- define "anvil.name" -}}
{{ include "anvil.fullname" .root }}-{{ .component }}
{{- end -}}

{{- define "anvil.selector" -}}
app.kubernetes.io/name: anvil
app.kubernetes.io/instance: {{ .root.Release.Name }}
app.kubernetes.io/component: {{ .component }}
{{- end -}}

{{- define "anvil.labels" -}}
{{ include "anvil.selector" . }}
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
helm.sh/chart: {{ .root.Chart.Name }}-{{ .root.Chart.Version }}
{{- end -}}

{{/* The annotations of everything that holds data or is needed to open it. Neither Helm nor Argo CD then deletes it. */}}
{{- define "anvil.keep" -}}
helm.sh/resource-policy: keep
argocd.argoproj.io/sync-options: Prune=false,Delete=false
{{- end -}}

{{- define "anvil.image" -}}
{{- with .root.Values.image -}}
{{- if not .registry }}
{{- fail "image.registry is empty: use the chart of a release, which names its images. Or build and push them with `deploy/images/build REGISTRY/anvil`, then set image.registry=REGISTRY (localhost for images that were built on the nodes)" }}
{{- end -}}
{{ .registry }}/{{ .repository }}{{ with $.service }}/{{ . }}{{ end }}:{{ .tag | default $.root.Chart.AppVersion }}
{{- if .digests }}@{{ required (printf "image.digests has no entry for %s: pin all images that the release uses" ($.service | default "anvil")) (get .digests ($.service | default "anvil")) }}{{ end }}
{{- end -}}
{{- end -}}

{{/* Fails if a value, or any value of a section, is set although it has no effect. Takes path, value, default and reason. */}}
{{- define "anvil.requireDefault" -}}
{{- if kindIs "map" .value -}}
{{- range $key, $value := .value -}}
{{- include "anvil.requireDefault" (dict "path" (printf "%s.%s" $.path $key) "value" $value "default" (get ($.default | default dict) $key) "reason" $.reason) -}}
{{- end -}}
{{- else if and (or .value .default) (ne (toJson .value) (toJson .default)) -}}
{{- fail (printf "%s does not apply %s: remove it%s" .path .reason (ternary "" (printf ", or set it back to %s" (toJson .default)) (empty .default))) -}}
{{- end -}}
{{- end -}}

{{- define "anvil.secretName" -}}
{{ .Values.secrets.existing | default (printf "%s-secrets" (include "anvil.fullname" .)) }}
{{- end -}}

{{- define "anvil.podSecurity" -}}
runAsNonRoot: true
{{- /* OpenShift assigns the ids itself, and refuses others. */}}
{{- if not (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
runAsUser: 10001
runAsGroup: 10001
fsGroup: 10001
{{- end }}
fsGroupChangePolicy: OnRootMismatch
seccompProfile:
  type: RuntimeDefault
{{- end -}}

{{- define "anvil.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end -}}

{{/* The second variable of a secret, for rotations. Takes the root, the variable and the key in the Secret. */}}
{{- define "anvil.acceptedSecret" -}}
{{- $values := (index . 0).Values }}
{{- if and $values.secrets.existing (not (contains (index . 1) (toJson $values.extraEnv))) -}}
- name: {{ index . 1 }}
  valueFrom:
    secretKeyRef:
      name: {{ $values.secrets.existing }}
      key: {{ index . 2 }}
      optional: true
{{- end }}
{{- end -}}

{{/* The environment variables of all services. */}}
{{- define "anvil.env" -}}
- name: REGION
  value: {{ .root.Values.region | quote }}
- name: ANVIL_CLUSTER_SECRET
  valueFrom:
    secretKeyRef:
      name: {{ include "anvil.secretName" .root }}
      key: cluster-secret
{{- with include "anvil.acceptedSecret" (list .root "ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED" "cluster-secret-also-accepted") }}{{ . | nindent 0 }}{{ end }}
- name: ANVIL_LOG_FORMAT
  value: {{ .root.Values.logFormat | quote }}
- name: ANVIL_LOG_LEVEL
  value: {{ .root.Values.logLevel | quote }}
- name: ANVIL_SHUTDOWN_DELAY
  value: {{ .shutdownDelay | default "0s" | quote }}
{{- with .javaOptions }}
- name: JDK_JAVA_OPTIONS
  value: {{ . | quote }}
{{- end }}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: POD_IP
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
{{- if .root.Values.tls.services }}
- name: ANVIL_CLUSTER_TLS_CERTIFICATE
  value: /etc/anvil/services-tls/tls.crt
- name: ANVIL_CLUSTER_TLS_KEY
  value: /etc/anvil/services-tls/tls.key
- name: ANVIL_CLUSTER_TLS_CA
  value: /etc/anvil/services-tls/ca.crt
{{- end }}
{{- end -}}

{{- define "anvil.tlsMounts" -}}
{{- if .Values.tls.services }}
- { name: services-tls, mountPath: /etc/anvil/services-tls, readOnly: true }
{{- end }}
{{- end -}}

{{- define "anvil.tlsVolumes" -}}
{{- with .Values.tls.services }}
- name: services-tls
  secret: { secretName: {{ . }}, defaultMode: 0440 }
{{- end }}
{{- end -}}

{{/* The number of storage nodes that an object can lose: the parity of its scheme (RedundancyScheme.forDrives) divided by its shards per node. */}}
{{- define "anvil.bearableNodes" -}}
{{- $drives := int .drives -}}
{{- $shards := 12 -}}
{{- $parity := 4 -}}
{{- if lt $drives 4 -}}
{{- $shards = $drives -}}
{{- $parity = sub $drives 1 -}}
{{- else if lt $drives 6 -}}
{{- $shards = 4 -}}
{{- $parity = 2 -}}
{{- else if lt $drives 12 -}}
{{- $shards = 6 -}}
{{- $parity = 2 -}}
{{- end -}}
{{- $onOneNode := div (add $shards .nodes -1) .nodes -}}
{{- div $parity $onOneNode -}}
{{- end -}}

{{/* The zone of the pod's node. Kubernetes sets the label from 1.35 on. Without it all pods are in one zone. */}}
{{- define "anvil.zone" -}}
- name: ANVIL_ZONE
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['topology.kubernetes.io/zone']
{{- end -}}

{{/* The address of this Service stays the same when its pods are replaced or scaled, so no cache of the DNS matters. */}}
{{- define "anvil.membershipAddresses" -}}
{{ include "anvil.name" (dict "root" . "component" "membership") }}-any:50081
{{- end -}}

{{/* Further pods find each other through the first three, which therefore need no restart when one is added. */}}
{{- define "anvil.bootstrapAddresses" -}}
{{- $addresses := list -}}
{{- $name := include "anvil.name" (dict "root" . "component" "membership") -}}
{{- range $i := until (min 3 .Values.membership.replicas | int) -}}
{{- $addresses = append $addresses (printf "/dns4/%s-%d.%s.%s.svc/udp/7443/quic-v1" $name $i $name $.Release.Namespace) -}}
{{- end -}}
{{ join "," $addresses }}
{{- end -}}

{{/* Pods can start in any order, because services wait for those that they need. The startup probe allows ten minutes, since
     many pods that start at the same time on a small machine take several minutes. */}}
{{- define "anvil.probes" -}}
startupProbe:
  httpGet: { path: /actuator/health/liveness, port: management }
  periodSeconds: 2
  failureThreshold: 300
livenessProbe:
  httpGet: { path: /actuator/health/liveness, port: management }
  periodSeconds: 5
  timeoutSeconds: 5
  failureThreshold: 12
readinessProbe:
  httpGet: { path: /actuator/health/readiness, port: management }
  periodSeconds: 3
  timeoutSeconds: 3
  failureThreshold: 2
{{- end -}}

{{/* The settings of the databases, for metadata and backups only. */}}
{{- define "anvil.databaseEnv" -}}
{{- $full := include "anvil.fullname" . -}}
{{- $pg := .Values.postgresql -}}
{{- if eq $pg.mode "bundled" }}
- name: POSTGRES_PASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ $full }}-postgres
      key: password
- name: GLOBAL_DATABASE_URL
  value: postgres://anvil:$(POSTGRES_PASSWORD)@{{ $full }}-postgres:5432/anvil_global
- name: REGIONAL_DATABASE_URL
  value: postgres://anvil:$(POSTGRES_PASSWORD)@{{ $full }}-postgres:5432/anvil_regional
{{- else if eq $pg.mode "cloudnativepg" }}
{{- if $pg.cloudnativepg.global }}
- name: GLOBAL_DATABASE_URL
  valueFrom:
    secretKeyRef:
      name: {{ $full }}-global-app
      key: uri
{{- else }}
- name: GLOBAL_DATABASE_URL
  valueFrom:
    secretKeyRef:
      name: {{ $pg.external.existingSecret | default (printf "%s-databases" $full) }}
      key: global-url
{{- end }}
- name: REGIONAL_DATABASE_URL
  valueFrom:
    secretKeyRef:
      name: {{ $full }}-regional-app
      key: uri
{{- else }}
- name: GLOBAL_DATABASE_URL
  valueFrom:
    secretKeyRef:
      name: {{ $pg.external.existingSecret | default (printf "%s-databases" $full) }}
      key: global-url
- name: REGIONAL_DATABASE_URL
  valueFrom:
    secretKeyRef:
      name: {{ $pg.external.existingSecret | default (printf "%s-databases" $full) }}
      key: regional-url
{{- end }}
{{- end -}}

{{/* Not empty if a Job runs `anvil apply`. */}}
{{- define "anvil.applies" -}}
{{- if or .Values.apply.manifest .Values.apply.existingConfigMap }}true{{ end }}
{{- end }}

{{/* The components that run gateway-service, separated by commas. */}}
{{- define "anvil.gateways" -}}
gateway{{ if .Values.adminGateway.enabled }},admin{{ end }}
{{- end -}}

{{/* The settings of Redis, for gateways only. */}}
{{- define "anvil.sharedCacheEnv" -}}
{{- $cache := .Values.sharedCache -}}
{{- if eq $cache.mode "bundled" }}
{{- $name := include "anvil.name" (dict "root" . "component" "redis") }}
- name: REDIS_PASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ $name }}
      key: password
- name: ANVIL_SHARED_CACHE_URL
  value: redis://:$(REDIS_PASSWORD)@{{ $name }}:6379
{{- else if eq $cache.mode "external" }}
- name: ANVIL_SHARED_CACHE_URL
  valueFrom:
    secretKeyRef:
      name: {{ required "sharedCache.external.existingSecret: give the name of a Secret whose key url contains the URL of Redis" $cache.external.existingSecret }}
      key: url
{{- end }}
{{- end -}}

{{/* The disruption budget of a component. */}}
{{- define "anvil.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "anvil.name" . }}
  labels: {{- include "anvil.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ .values.disruptionBudget.maxUnavailable }}
  selector:
    matchLabels: {{- include "anvil.selector" . | nindent 6 }}
{{- end -}}

{{/* With autoscaling an upgrade keeps the present number of pods. Without a number Kubernetes would start one pod at first. */}}
{{- define "anvil.replicas" -}}
{{- if not .values.autoscaling.enabled -}}
replicas: {{ .values.replicas }}
{{- else -}}
{{- with lookup "apps/v1" "Deployment" .root.Release.Namespace (include "anvil.name" .) -}}
replicas: {{ .spec.replicas }}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "anvil.autoscaler" -}}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ include "anvil.name" . }}
  labels: {{- include "anvil.labels" . | nindent 4 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "anvil.name" . }}
  minReplicas: {{ .values.autoscaling.min }}
  maxReplicas: {{ .values.autoscaling.max }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: {{ .values.autoscaling.cpuPercent }} }
    {{- if .values.autoscaling.requestsServed }}
    - type: Pods
      pods:
        metric: { name: anvil_s3_requests_active }
        target: { type: AverageValue, averageValue: {{ .values.autoscaling.requestsServed | quote }} }
    {{- end }}
  behavior:
    scaleDown: { stabilizationWindowSeconds: 300 }
{{- end -}}

{{- define "anvil.serviceAccount" -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "anvil.name" . }}
  labels: {{- include "anvil.labels" . | nindent 4 }}
  {{- with .values.serviceAccountAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end -}}

{{/* The resources of a storage node. Its memory limit grows with its drives, whose indexes are partly cached. */}}
{{- define "anvil.storageResources" -}}
{{- $size := toString .drives.size -}}
{{- $terabytesPerUnit := get (dict "M" 0.000001 "G" 0.001 "T" 1 "P" 1000) (regexFind "[MGTP]" $size) | default 0 -}}
{{- $terabytes := mulf (regexFind "^[0-9.]+" $size) $terabytesPerUnit .drives.count -}}
{{- $limit := printf "%dGi" (add 2 (div (int $terabytes) 100)) -}}
{{- toYaml (merge (deepCopy (.resources | default dict)) (dict "limits" (dict "memory" $limit))) -}}
{{- end -}}
