# Writes objects through the gateways' Service, and reads the newest one and older ones. It repeats no request, and prints
# one line for each: "ok", "failed" with the reason, or "wrong" if the content differs.
apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  automountServiceAccountToken: false
  securityContext: { runAsNonRoot: true, runAsUser: 10001, seccompProfile: { type: RuntimeDefault } }
  containers:
    - name: client
      image: IMAGE
      imagePullPolicy: IfNotPresent
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      env:
        - name: KEY
          valueFrom: { secretKeyRef: { name: anvil-secrets, key: admin-client-id } }
        - name: SECRET
          valueFrom: { secretKeyRef: { name: anvil-secrets, key: admin-client-secret } }
      command: [bash, -uc]
      args:
        - |
          cd /tmp
          cat > functions << 'END'
          # Small objects are in the catalogue, medium ones are copied, and large ones are erasure-coded.
          sizes=(500 20000 20000 150000 1200000)
          got=$(mktemp)
          content() { seq "$1" 99999999 | head -c "${sizes[$1 % 5]}"; }
          request() {
            error=$(curl -fsS --max-time 60 --aws-sigv4 aws:amz:us-east-1:s3 --user "$KEY:$SECRET" \
              -H x-amz-content-sha256:UNSIGNED-PAYLOAD "http://anvil-gateway:9000/pods$2" "${@:3}" 2>&1) && return
            echo "failed $1 $2 at $(date +%T): $error"
            return 1
          }
          put() { content "$1" > put && request PUT "/$1" --upload-file put && echo "$1" >> stored && echo "ok PUT $1"; }
          get() {
            request GET "/$1" --output "$got" || return
            if [ "$(sha256sum < "$got")" = "$(content "$1" | sha256sum)" ]; then echo "ok GET $1"; else echo "wrong $1"; fi
          }
          END
          . ./functions
          request PUT "" -X PUT
          for ((n = 1; ; n++)); do
            while [ -e pause ]; do touch paused; sleep 0.2; done
            put $n && get $n
            for old in $(shuf -n 3 stored); do get "$old"; done
            sleep 0.5
          done
      resources: { requests: { cpu: 50m, memory: 128Mi }, limits: { memory: 512Mi } }
