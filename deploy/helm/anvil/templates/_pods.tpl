{{/*
What the pods of all workloads have in common. Each helper takes a dict with root, component and values, which is the
section of the workload, such as `gateway`. That section accepts the same keys as `pods`.
*/}}

{{/* The values of `pods` and of the workload together. Maps are merged and lists are joined; otherwise the workload wins. */}}
{{- define "anvil.podValues" -}}
{{- $all := .root.Values.pods | default dict -}}
{{- $own := .values | default dict -}}
{{- $result := dict -}}
{{- range list "podAnnotations" "podLabels" "nodeSelector" "affinity" -}}
{{- $_ := set $result . (mergeOverwrite (deepCopy (get $all . | default dict)) (get $own . | default dict)) -}}
{{- end -}}
{{- range list "tolerations" "extraVolumes" "extraVolumeMounts" -}}
{{- $_ := set $result . (concat (get $all . | default list) (get $own . | default list)) -}}
{{- end -}}
{{- range list "priorityClassName" "topologySpreadConstraints" -}}
{{- $_ := set $result . (get $own . | default (get $all .)) -}}
{{- end -}}
{{- toYaml $result -}}
{{- end -}}

{{/* The dict may also have `zone` and `group`, for a set of storage nodes. */}}
{{- define "anvil.podMetadata" -}}
{{- $v := include "anvil.podValues" . | fromYaml -}}
labels:
  {{- include "anvil.selector" . | nindent 2 }}
  {{- with .zone }}
  anvil.dev/zone: {{ . }}
  {{- end }}
  {{- with .group }}
  anvil.dev/group: {{ . }}
  {{- end }}
  {{- with $v.podLabels }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- with $v.podAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* The dict may also have `zone`, and `spread` for a workload whose pods should run on different machines. */}}
{{- define "anvil.podSettings" -}}
{{- $v := include "anvil.podValues" . | fromYaml -}}
{{- $own := dict "matchLabels" (include "anvil.selector" . | fromYaml) -}}
{{- $apart := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $own -}}
{{- if .spread -}}
{{- if not $v.topologySpreadConstraints -}}
{{- $_ := set $v "topologySpreadConstraints" (list (dict "maxSkew" 1 "topologyKey" "topology.kubernetes.io/zone" "whenUnsatisfiable" "ScheduleAnyway")) -}}
{{- end -}}
{{- if .values.separateMachines -}}
{{- $required := "requiredDuringSchedulingIgnoredDuringExecution" -}}
{{- $given := $v.affinity.podAntiAffinity | default dict -}}
{{- $_ := set $v.affinity "podAntiAffinity" (set $given $required (append (get $given $required | default list) $apart)) -}}
{{- else if not $v.affinity.podAntiAffinity -}}
{{- $_ := set $v.affinity "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 100 "podAffinityTerm" $apart))) -}}
{{- end -}}
{{- end -}}
{{- range $v.topologySpreadConstraints | default list -}}
{{- $_ := set . "labelSelector" (.labelSelector | default $own) -}}
{{- end -}}
{{- with .zone -}}
{{- $_ := set $v.nodeSelector "topology.kubernetes.io/zone" . -}}
{{- end -}}
{{- $_ := set $v "imagePullSecrets" .root.Values.image.pullSecrets -}}
automountServiceAccountToken: false
{{- /* The variables of Services, such as ANVIL_CONSOLE_PORT, would be taken for settings. */}}
enableServiceLinks: false
{{- range $key := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" }}
{{- with get $v $key }}
{{ dict $key . | toYaml }}
{{- end }}
{{- end }}
{{- end -}}

{{/* Each of the next helpers continues a list. They take the dict of the workload and the indentation. */}}
{{- define "anvil.extraVolumes" -}}
{{- with (include "anvil.podValues" (first .) | fromYaml).extraVolumes }}
{{- range . }}
{{- if regexMatch "^(tmp|run|data|drive-[0-9]+|databases|manifest|services-tls|clients-tls|trusted-authorities)$" .name }}
{{- fail (printf "extraVolumes: the chart has a volume of its own with the name %s. Choose another name" .name) }}
{{- end }}
{{- end }}
{{- toYaml . | nindent (last $) }}
{{- end }}
{{- end -}}

{{- define "anvil.extraVolumeMounts" -}}
{{- with (include "anvil.podValues" (first .) | fromYaml).extraVolumeMounts }}{{ toYaml . | nindent (last $) }}{{ end }}
{{- end -}}

{{/* A variable of the workload replaces one of the same name in the global extraEnv, which only Anvil's services get. */}}
{{- define "anvil.extraEnv" -}}
{{- $c := first . -}}
{{- $own := $c.values.extraEnv | default list -}}
{{- $replaced := dict -}}
{{- range $own }}{{ $_ := set $replaced .name true }}{{ end -}}
{{- $all := list -}}
{{- if not $c.foreign -}}
{{- range $c.root.Values.extraEnv }}{{ if not (hasKey $replaced .name) }}{{ $all = append $all . }}{{ end }}{{ end -}}
{{- end -}}
{{- with concat $all $own }}{{ toYaml . | nindent (last $) }}{{ end }}
{{- end -}}
