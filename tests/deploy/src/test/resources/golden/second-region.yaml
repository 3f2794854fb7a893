---
# Source: anvil/templates/network/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: anvil-gateway
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: gateway
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 9000, protocol: TCP }
        - { port: 50051, protocol: TCP }
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: 20052, protocol: TCP }
---
# Source: anvil/templates/network/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: anvil-gc-worker
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gc-worker
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: gc-worker
  policyTypes: [Ingress]
  ingress:
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: 20092, protocol: TCP }
---
# Source: anvil/templates/network/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: anvil-membership
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: membership
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: membership
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 50081, protocol: TCP }
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: gateway
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: gc-worker
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: storage
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: metadata
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: membership
    # Gossip is signed and may come from other hosts.
    - ports:
        - { port: 7443, protocol: UDP }
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: 20082, protocol: TCP }
---
# Source: anvil/templates/network/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: anvil-metadata
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: metadata
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: metadata
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 50061, protocol: TCP }
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: gateway
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: gc-worker
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: 20062, protocol: TCP }
---
# Source: anvil/templates/network/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: anvil-storage
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: storage
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: storage
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 50071, protocol: TCP }
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: gateway
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: gc-worker
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: 20072, protocol: TCP }
---
# Source: anvil/templates/every-service.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: anvil-gateway
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: gateway
---
# Source: anvil/templates/every-service.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: anvil-gc-worker
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gc-worker
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: gc-worker
---
# Source: anvil/templates/every-service.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: anvil-membership
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: membership
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: membership
---
# Source: anvil/templates/every-service.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: anvil-metadata
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: metadata
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: metadata
---
# Source: anvil/templates/every-service.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: anvil-storage
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: storage
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: storage
---
# Source: anvil/templates/every-service.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: anvil-gateway
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
automountServiceAccountToken: false
---
# Source: anvil/templates/every-service.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: anvil-gc-worker
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gc-worker
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
automountServiceAccountToken: false
---
# Source: anvil/templates/every-service.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: anvil-membership
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: membership
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
automountServiceAccountToken: false
---
# Source: anvil/templates/every-service.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: anvil-metadata
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: metadata
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
automountServiceAccountToken: false
---
# Source: anvil/templates/every-service.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: anvil-storage
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: storage
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
automountServiceAccountToken: false
---
# Source: anvil/templates/secrets.yaml
apiVersion: v1
kind: Secret
metadata:
  name: anvil-databases
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: secrets
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
type: Opaque
data:
  global-url: cG9zdGdyZXM6Ly9hbnZpbDpzZWNyZXRAZ2xvYmFsLmV4YW1wbGUuY29tOjU0MzIvYW52aWxfZ2xvYmFs
---
# Source: anvil/templates/postgres/location.yaml
# Records where the catalogue is, also after an uninstallation. Argo CD cannot look it up while it renders the chart, but
# its first wave fails to change an immutable ConfigMap, and it then applies nothing else.
apiVersion: v1
kind: ConfigMap
metadata:
  name: anvil-catalogue
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: catalogue
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    argocd.argoproj.io/sync-wave: "-1"
immutable: true
data:
  location: postgresql.mode=cloudnativepg,postgresql.cloudnativepg.global=false
---
# Source: anvil/templates/gateway/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: anvil-gateway
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
  ports:
    - { name: s3, port: 9000, targetPort: s3 }
    # The public gRPC API. The port also serves S3.
    - { name: api, port: 50051, targetPort: api }
---
# Source: anvil/templates/gateway/services.yaml
# A separate Service, so that health and metrics are not published with the Service for clients.
apiVersion: v1
kind: Service
metadata:
  name: anvil-gateway-management
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
  ports:
    - { name: management, port: 20052, targetPort: management }
---
# Source: anvil/templates/gc-worker/service.yaml
# Only for metrics. Workers have no gRPC services.
apiVersion: v1
kind: Service
metadata:
  name: anvil-gc-worker
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gc-worker
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gc-worker
  ports:
    - { name: management, port: 20092, targetPort: management }
---
# Source: anvil/templates/membership/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: anvil-membership
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: membership
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  # Peers must find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: membership
  ports:
    - { name: grpc, port: 50081, targetPort: grpc }
    - { name: management, port: 20082, targetPort: management }
    - { name: gossip, port: 7443, targetPort: gossip, protocol: UDP }
---
# Source: anvil/templates/membership/service.yaml
# The other services register with any pod, and try again if it does not answer.
apiVersion: v1
kind: Service
metadata:
  name: anvil-membership-any
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: membership
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  # For a Service without endpoints, kube-proxy rejects connections in a way that keeps Netty's thread busy for a second.
  # At the start of a cluster, all waiting pods would then take the processors from the membership services.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: membership
  ports:
    - { name: grpc, port: 50081, targetPort: grpc }
---
# Source: anvil/templates/metadata/service.yaml
# Headless, because gRPC clients keep their connections: they resolve all pods and balance the calls themselves.
apiVersion: v1
kind: Service
metadata:
  name: anvil-metadata
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: metadata
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: metadata
  ports:
    - { name: grpc, port: 50061, targetPort: grpc }
    - { name: management, port: 20062, targetPort: management }
---
# Source: anvil/templates/storage/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: anvil-storage
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: storage
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
    anvil.dev/metrics: "true"
spec:
  clusterIP: None
  # Metrics are also collected from pods that are not ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: storage
  ports:
    - { name: grpc, port: 50071, targetPort: grpc }
    - { name: management, port: 20072, targetPort: management }
---
# Source: anvil/templates/gateway/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: anvil-gateway
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  replicas: 2
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: gateway
  template:
    metadata:
      labels:
        app.kubernetes.io/name: anvil
        app.kubernetes.io/instance: anvil
        app.kubernetes.io/component: gateway
    spec:
      serviceAccountName: anvil-gateway
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: gateway
                  app.kubernetes.io/instance: anvil
                  app.kubernetes.io/name: anvil
              topologyKey: kubernetes.io/hostname
            weight: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: gateway
            app.kubernetes.io/instance: anvil
            app.kubernetes.io/name: anvil
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      terminationGracePeriodSeconds: 75
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: gateway
          image: registry.example.com/anvil/gateway-service:0.1.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "ap-south-1"
            - name: ANVIL_CLUSTER_SECRET
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret
            - name: ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret-also-accepted
                  optional: true
            - name: ANVIL_LOG_FORMAT
              value: "logstash"
            - name: ANVIL_LOG_LEVEL
              value: "info"
            - name: ANVIL_SHUTDOWN_DELAY
              value: "10s"
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: ANVIL_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            - name: METADATA_ADDRS
              value: anvil-metadata:50061
            - name: MEMBERSHIP_ADDRS
              value: anvil-membership-any:50081
            - name: PUBLIC_API_ADDR
              value: $(POD_IP):50051
            - name: ANVIL_S3_DOMAIN
              value: ""
            - name: ANVIL_MAX_REQUESTS
              value: "0"
            - name: ANVIL_USER_REQUESTS_PER_SECOND
              value: "0"
            - name: ANVIL_TRUSTED_PROXIES
              value: ""
            - name: ANVIL_SIGV2
              value: "true"
            - name: ANVIL_ADMIN_API
              value: "false"
            - name: JWT_SECRET
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: jwt-secret
            - name: JWT_SECRET_ALSO_ACCEPTED
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: jwt-secret-also-accepted
                  optional: true
            - name: ANVIL_SECRET_ENCRYPTION_KEY
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: encryption-key
            - name: ANVIL_SECRET_DECRYPTION_KEYS
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: decryption-keys
                  optional: true
          ports:
            - { name: api, containerPort: 50051 }
            - { name: s3, containerPort: 9000 }
            - { name: management, containerPort: 20052 }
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
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 500m
              memory: 1Gi
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
---
# Source: anvil/templates/gc-worker/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: anvil-gc-worker
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gc-worker
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: gc-worker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: anvil
        app.kubernetes.io/instance: anvil
        app.kubernetes.io/component: gc-worker
    spec:
      serviceAccountName: anvil-gc-worker
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: gc-worker
                  app.kubernetes.io/instance: anvil
                  app.kubernetes.io/name: anvil
              topologyKey: kubernetes.io/hostname
            weight: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: gc-worker
            app.kubernetes.io/instance: anvil
            app.kubernetes.io/name: anvil
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: gc-worker
          image: registry.example.com/anvil/gc-worker-service:0.1.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "ap-south-1"
            - name: ANVIL_CLUSTER_SECRET
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret
            - name: ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret-also-accepted
                  optional: true
            - name: ANVIL_LOG_FORMAT
              value: "logstash"
            - name: ANVIL_LOG_LEVEL
              value: "info"
            - name: ANVIL_SHUTDOWN_DELAY
              value: "0s"
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: ANVIL_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            - name: METADATA_ADDRS
              value: anvil-metadata:50061
            - name: MEMBERSHIP_ADDRS
              value: anvil-membership-any:50081
            - name: ANVIL_WORKER_CONCURRENCY
              value: "16"
          ports:
            - { name: management, containerPort: 20092 }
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
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 512Mi
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
---
# Source: anvil/templates/metadata/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: anvil-metadata
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: metadata
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  replicas: 2
  progressDeadlineSeconds: 86400
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: metadata
  template:
    metadata:
      labels:
        app.kubernetes.io/name: anvil
        app.kubernetes.io/instance: anvil
        app.kubernetes.io/component: metadata
    spec:
      serviceAccountName: anvil-metadata
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: metadata
                  app.kubernetes.io/instance: anvil
                  app.kubernetes.io/name: anvil
              topologyKey: kubernetes.io/hostname
            weight: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: metadata
            app.kubernetes.io/instance: anvil
            app.kubernetes.io/name: anvil
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: metadata
          image: registry.example.com/anvil/metadata-service:0.1.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "ap-south-1"
            - name: ANVIL_CLUSTER_SECRET
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret
            - name: ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret-also-accepted
                  optional: true
            - name: ANVIL_LOG_FORMAT
              value: "logstash"
            - name: ANVIL_LOG_LEVEL
              value: "info"
            - name: ANVIL_SHUTDOWN_DELAY
              value: "5s"
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: GLOBAL_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: anvil-databases
                  key: global-url
            - name: REGIONAL_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: anvil-regional-app
                  key: uri
            - name: ANVIL_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            - name: MEMBERSHIP_ADDRS
              value: anvil-membership-any:50081
            - name: ANVIL_DATABASE_POOL_SIZE
              value: "16"
            - name: ANVIL_SECRET_ENCRYPTION_KEY
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: encryption-key
            - name: ANVIL_SECRET_DECRYPTION_KEYS
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: decryption-keys
                  optional: true
            - name: ANVIL_ADMIN_CLIENT_ID
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: admin-client-id
            - name: ANVIL_ADMIN_CLIENT_SECRET
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: admin-client-secret
          ports:
            - { name: grpc, containerPort: 50061 }
            - { name: management, containerPort: 20062 }
          # The start includes the migrations, which may take up to a day in a large catalogue.
          startupProbe:
            httpGet: { path: /actuator/health/liveness, port: management }
            periodSeconds: 2
            failureThreshold: 43200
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
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 512Mi
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
---
# Source: anvil/templates/membership/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: anvil-membership
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: membership
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  replicas: 3
  serviceName: anvil-membership
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: membership
  template:
    metadata:
      labels:
        app.kubernetes.io/name: anvil
        app.kubernetes.io/instance: anvil
        app.kubernetes.io/component: membership
    spec:
      serviceAccountName: anvil-membership
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: membership
                  app.kubernetes.io/instance: anvil
                  app.kubernetes.io/name: anvil
              topologyKey: kubernetes.io/hostname
            weight: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: membership
            app.kubernetes.io/instance: anvil
            app.kubernetes.io/name: anvil
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: membership
          image: registry.example.com/anvil/membership-service:0.1.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "ap-south-1"
            - name: ANVIL_CLUSTER_SECRET
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret
            - name: ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret-also-accepted
                  optional: true
            - name: ANVIL_LOG_FORMAT
              value: "logstash"
            - name: ANVIL_LOG_LEVEL
              value: "info"
            - name: ANVIL_SHUTDOWN_DELAY
              value: "0s"
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: ANVIL_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            - name: PUBLIC_GRPC_ADDR
              value: $(POD_NAME).anvil-membership:50081
            - name: ANVIL_MEMBERSHIP_DATA
              value: /data
            - name: CLUSTER_LISTEN_ADDR
              value: /ip4/0.0.0.0/udp/7443/quic-v1
            # Peers remember this address, so a replaced pod finds them even while the DNS has their former ones.
            - name: PUBLIC_CLUSTER_ADDRS
              value: /ip4/$(POD_IP)/udp/7443/quic-v1
            - name: BOOTSTRAP_ADDRS
              value: /dns4/anvil-membership-0.anvil-membership.s3.svc/udp/7443/quic-v1,/dns4/anvil-membership-1.anvil-membership.s3.svc/udp/7443/quic-v1,/dns4/anvil-membership-2.anvil-membership.s3.svc/udp/7443/quic-v1
            - name: ENABLE_MDNS
              value: "false"
          ports:
            - { name: grpc, containerPort: 50081 }
            - { name: management, containerPort: 20082 }
            - { name: gossip, containerPort: 7443, protocol: UDP }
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
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 256Mi
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: data, mountPath: /data }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 1Gi }
---
# Source: anvil/templates/storage/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: anvil-storage
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: storage
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  replicas: 6
  serviceName: anvil-storage
  podManagementPolicy: Parallel
  # If this is omitted, Kubernetes adds a field that prevents a later change to OnDelete.
  updateStrategy: { type: RollingUpdate }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: storage
      anvil.dev/group: default
  template:
    metadata:
      labels:
        app.kubernetes.io/name: anvil
        app.kubernetes.io/instance: anvil
        app.kubernetes.io/component: storage
        anvil.dev/group: default
    spec:
      serviceAccountName: anvil-storage
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: storage
                  app.kubernetes.io/instance: anvil
                  app.kubernetes.io/name: anvil
              topologyKey: kubernetes.io/hostname
            weight: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: storage
            app.kubernetes.io/instance: anvil
            app.kubernetes.io/name: anvil
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: storage
          image: registry.example.com/anvil/storage-node-service:0.1.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "ap-south-1"
            - name: ANVIL_CLUSTER_SECRET
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret
            - name: ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED
              valueFrom:
                secretKeyRef:
                  name: anvil-given
                  key: cluster-secret-also-accepted
                  optional: true
            - name: ANVIL_LOG_FORMAT
              value: "logstash"
            - name: ANVIL_LOG_LEVEL
              value: "info"
            - name: ANVIL_SHUTDOWN_DELAY
              value: "5s"
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: ANVIL_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            - name: MEMBERSHIP_ADDRS
              value: anvil-membership-any:50081
            # Not a name, for which the DNS would return the address of the former pod for up to a minute.
            - name: PUBLIC_GRPC_ADDR
              value: $(POD_IP):50071
            - name: ANVIL_STORAGE_DRIVES
              value: /drives/1
          ports:
            - { name: grpc, containerPort: 50071 }
            - { name: management, containerPort: 20072 }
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
            httpGet: { path: /actuator/health/rollout, port: management }
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 2
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 500m
              memory: 1Gi
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            # A subfolder, because the root of the volume may contain lost+found.
            - { name: drive-1, mountPath: /drives/1, subPath: anvil }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
  volumeClaimTemplates:
    - metadata:
        name: drive-1
        annotations:
          helm.sh/resource-policy: keep
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 100Gi }
---
# Source: anvil/templates/postgres/cloudnativepg.yaml
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: anvil-regional
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: postgres
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
  # The operator deletes the volumes of a cluster together with it.
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  instances: 3
  postgresql:
    parameters: { max_connections: "300" }
    # With synchronous replication no acknowledged write is lost with the primary.
    synchronous: { method: any, number: 1 }
  bootstrap:
    initdb: { database: anvil_regional, owner: anvil, encoding: UTF8, postInitApplicationSQL: ["grant pg_monitor to anvil"] }
  storage:
    size: 50Gi
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: "1"
      memory: 2Gi
