{{- $c := dict "root" . "component" "test" "values" .Values.test "foreign" true }}
{{- $pod := include "anvil.podMetadata" $c | fromYaml }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "anvil.name" $c }}
  labels: {{- merge (include "anvil.labels" $c | fromYaml) $pod.labels | toYaml | nindent 4 }}
  annotations:
    {{- with $pod.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  {{- include "anvil.podSettings" $c | nindent 2 }}
  securityContext: {{- include "anvil.podSecurity" . | nindent 4 }}
  containers:
    - name: put-and-get
      image: {{ .Values.test.image }}
      securityContext: {{- include "anvil.containerSecurity" . | nindent 8 }}
      env:
        - { name: HOME, value: /tmp }
        - { name: AWS_DEFAULT_REGION, value: {{ .Values.region }} }
        - { name: AWS_ENDPOINT_URL_S3, value: "{{ ternary "https" "http" (not (empty .Values.tls.clients)) }}://{{ include "anvil.name" (dict "root" . "component" "gateway") }}:9000" }
        - name: AWS_ACCESS_KEY_ID
          valueFrom:
            secretKeyRef: { name: {{ include "anvil.secretName" . }}, key: admin-client-id }
        - name: AWS_SECRET_ACCESS_KEY
          valueFrom:
            secretKeyRef: { name: {{ include "anvil.secretName" . }}, key: admin-client-secret }
        {{- include "anvil.extraEnv" (list $c 8) }}
      command: [sh, -ec]
      args:
        - |
          {{- if .Values.tls.clients }}
          # The certificate is valid for the public name, not for the name of the Service.
          {{- end }}
          aws() { command aws --endpoint-url "$AWS_ENDPOINT_URL_S3"{{ if .Values.tls.clients }} --no-verify-ssl{{ end }} "$@"; }
          bucket=helm-test-$(date +%s)
          date > /tmp/put
          aws s3 mb "s3://$bucket"
          aws s3 cp /tmp/put "s3://$bucket/object"
          aws s3 cp "s3://$bucket/object" /tmp/got
          test "$(cat /tmp/put)" = "$(cat /tmp/got)"
          aws s3 rb --force "s3://$bucket"
      resources:
        requests: { cpu: 50m, memory: 128Mi }
        limits: { memory: 256Mi }
      volumeMounts:
        - { name: tmp, mountPath: /tmp }
        {{- include "anvil.extraVolumeMounts" (list $c 8) }}
  volumes:
    - name: tmp
      emptyDir: { sizeLimit: 64Mi }
    {{- include "anvil.extraVolumes" (list $c 4) }}
