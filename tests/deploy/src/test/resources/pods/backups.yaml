# Another store, which receives the backups.
apiVersion: v1
kind: Secret
metadata: { name: backups }
stringData:
  ANVIL_BACKUP_ACCESS_KEY: BACKUPS0000000000001
  ANVIL_BACKUP_SECRET_KEY: abcdefghijklmnopqrstabcdefghijklmnopqrst
---
apiVersion: v1
kind: Service
metadata: { name: backups }
spec:
  selector: { app: backups }
  ports: [{ port: 9000 }]
---
apiVersion: v1
kind: Pod
metadata: { name: backups, labels: { app: backups } }
spec:
  terminationGracePeriodSeconds: 0
  enableServiceLinks: false
  shareProcessNamespace: true
  containers:
    - name: anvil
      image: localhost/anvil:0.1.0
      args: [up, --ephemeral]
      env:
        - { name: ANVIL_BUCKETS, value: backups }
        - name: ANVIL_ADMIN_CLIENT_ID
          valueFrom: { secretKeyRef: { name: backups, key: ANVIL_BACKUP_ACCESS_KEY } }
        - name: ANVIL_ADMIN_CLIENT_SECRET
          valueFrom: { secretKeyRef: { name: backups, key: ANVIL_BACKUP_SECRET_KEY } }
      startupProbe: { httpGet: { path: /ready, port: 9000 }, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 300 }
      resources: { requests: { cpu: 50m }, limits: { memory: 1Gi } }
