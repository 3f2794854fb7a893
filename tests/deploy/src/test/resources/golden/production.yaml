---
# Source: anvil/templates/network/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: anvil-admin
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: admin
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: admin
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 9000, protocol: TCP }
        - { port: 50051, protocol: TCP }
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: console
        - namespaceSelector:
            matchLabels:
              role: operators
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: 20052, protocol: TCP }
      from:
        - namespaceSelector:
            matchLabels:
              role: monitoring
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
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: test
        - namespaceSelector:
            matchLabels:
              role: clients
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: 20052, protocol: TCP }
      from:
        - namespaceSelector:
            matchLabels:
              role: monitoring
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
      from:
        - namespaceSelector:
            matchLabels:
              role: monitoring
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
              app.kubernetes.io/component: admin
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
      from:
        - namespaceSelector:
            matchLabels:
              role: monitoring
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
              app.kubernetes.io/component: admin
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: gc-worker
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: 20062, protocol: TCP }
      from:
        - namespaceSelector:
            matchLabels:
              role: monitoring
---
# Source: anvil/templates/network/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: anvil-redis
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: redis
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: redis
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 6379, protocol: TCP }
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
              app.kubernetes.io/component: admin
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
              app.kubernetes.io/component: admin
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: anvil
              app.kubernetes.io/instance: anvil
              app.kubernetes.io/component: gc-worker
    # Probes come from the kubelet on the same node, which network policies do not block.
    - ports:
        - { port: 20072, protocol: TCP }
      from:
        - namespaceSelector:
            matchLabels:
              role: monitoring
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
# Source: anvil/templates/console/console.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: anvil-console
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: console
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
automountServiceAccountToken: false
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
# Source: anvil/templates/gateway/services.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: anvil-admin
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: admin
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
automountServiceAccountToken: false
---
# Source: anvil/templates/redis/bundled.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: anvil-redis
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: redis
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
automountServiceAccountToken: false
---
# Source: anvil/templates/redis/bundled.yaml
apiVersion: v1
kind: Secret
metadata:
  name: anvil-redis
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: redis
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
type: Opaque
# Rendering without access to the cluster generates new random values each time. An immutable Secret refuses them.
immutable: true
data:
  password: c2VjcmV0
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
  location: postgresql.mode=cloudnativepg
---
# Source: anvil/templates/console/console.yaml
apiVersion: v1
kind: Service
metadata:
  name: anvil-console
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: console
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: console
  ports:
    - { name: http, port: 80, targetPort: management }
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
  annotations:
    example.com/balancer: internal
spec:
  type: LoadBalancer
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
apiVersion: v1
kind: Service
metadata:
  name: anvil-admin
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: admin
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: admin
  ports:
    - { name: s3, port: 9000, targetPort: s3 }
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
# Source: anvil/templates/gateway/services.yaml
# A separate Service, so that health and metrics are not published with the Service for clients.
apiVersion: v1
kind: Service
metadata:
  name: anvil-admin-management
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: admin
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
    app.kubernetes.io/component: admin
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
# Source: anvil/templates/redis/bundled.yaml
apiVersion: v1
kind: Service
metadata:
  name: anvil-redis
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: redis
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  selector:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: redis
  ports:
    - { name: redis, port: 6379, targetPort: redis }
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
# Source: anvil/templates/console/console.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: anvil-console
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: console
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: console
  template:
    metadata:
      labels:
        app.kubernetes.io/name: anvil
        app.kubernetes.io/instance: anvil
        app.kubernetes.io/component: console
        team: platform
    spec:
      serviceAccountName: anvil-console
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      priorityClassName: storage
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: console
                  app.kubernetes.io/instance: anvil
                  app.kubernetes.io/name: anvil
              topologyKey: kubernetes.io/hostname
            weight: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: console
            app.kubernetes.io/instance: anvil
            app.kubernetes.io/name: anvil
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: console
          image: registry.example.com/anvil/console-service:1.2.3
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "eu-west-1"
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
            - name: ANVIL_CLUSTER_TLS_CERTIFICATE
              value: /etc/anvil/services-tls/tls.crt
            - name: ANVIL_CLUSTER_TLS_KEY
              value: /etc/anvil/services-tls/tls.key
            - name: ANVIL_CLUSTER_TLS_CA
              value: /etc/anvil/services-tls/ca.crt
            - name: ANVIL_CONSOLE_S3_ENDPOINT
              value: https://anvil-admin:9000
            - name: ANVIL_CONSOLE_API_ENDPOINT
              value: https://anvil-admin:50051
            - name: ANVIL_PUBLIC_URL
              value: "https://s3.example.com"
            - name: ANVIL_TRUSTED_PROXIES
              value: ""
            - name: ANVIL_CONSOLE_CA
              value: /etc/anvil/clients-tls/ca.crt
            - name: ANVIL_RECLAIM_DELAY
              value: 24h
          ports:
            - { name: management, containerPort: 9001 }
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
              cpu: 50m
              memory: 256Mi
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: services-tls, mountPath: /etc/anvil/services-tls, readOnly: true }
            - { name: clients-tls, mountPath: /etc/anvil/clients-tls, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        - name: services-tls
          secret: { secretName: anvil-cluster-tls, defaultMode: 0440 }
        - name: clients-tls
          secret:
            secretName: s3-tls
            items: [{ key: ca.crt, path: ca.crt }]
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
        team: platform
    spec:
      serviceAccountName: anvil-gateway
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      priorityClassName: storage
      nodeSelector:
        role: front
      tolerations:
      - key: front
        operator: Exists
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
          image: registry.example.com/anvil/gateway-service:1.2.3
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "eu-west-1"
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
            - name: ANVIL_CLUSTER_TLS_CERTIFICATE
              value: /etc/anvil/services-tls/tls.crt
            - name: ANVIL_CLUSTER_TLS_KEY
              value: /etc/anvil/services-tls/tls.key
            - name: ANVIL_CLUSTER_TLS_CA
              value: /etc/anvil/services-tls/ca.crt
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
              value: "s3.example.com"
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
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: anvil-redis
                  key: password
            - name: ANVIL_SHARED_CACHE_URL
              value: redis://:$(REDIS_PASSWORD)@anvil-redis:6379
            - name: ANVIL_TLS_CERTIFICATE
              value: /etc/anvil/clients-tls/tls.crt
            - name: ANVIL_TLS_KEY
              value: /etc/anvil/clients-tls/tls.key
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
            - name: ANVIL_RECLAIM_DELAY
              value: 24h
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
            - { name: services-tls, mountPath: /etc/anvil/services-tls, readOnly: true }
            - { name: clients-tls, mountPath: /etc/anvil/clients-tls, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        - name: services-tls
          secret: { secretName: anvil-cluster-tls, defaultMode: 0440 }
        - name: clients-tls
          secret: { secretName: s3-tls, defaultMode: 0440 }
---
# Source: anvil/templates/gateway/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: anvil-admin
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: admin
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  replicas: 1
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: admin
  template:
    metadata:
      labels:
        app.kubernetes.io/name: anvil
        app.kubernetes.io/instance: anvil
        app.kubernetes.io/component: admin
        team: platform
    spec:
      serviceAccountName: anvil-admin
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      priorityClassName: storage
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: admin
                  app.kubernetes.io/instance: anvil
                  app.kubernetes.io/name: anvil
              topologyKey: kubernetes.io/hostname
            weight: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: admin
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
          image: registry.example.com/anvil/gateway-service:1.2.3
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "eu-west-1"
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
            - name: ANVIL_CLUSTER_TLS_CERTIFICATE
              value: /etc/anvil/services-tls/tls.crt
            - name: ANVIL_CLUSTER_TLS_KEY
              value: /etc/anvil/services-tls/tls.key
            - name: ANVIL_CLUSTER_TLS_CA
              value: /etc/anvil/services-tls/ca.crt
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
              value: "s3.example.com"
            - name: ANVIL_MAX_REQUESTS
              value: "0"
            - name: ANVIL_USER_REQUESTS_PER_SECOND
              value: "0"
            - name: ANVIL_TRUSTED_PROXIES
              value: ""
            - name: ANVIL_SIGV2
              value: "true"
            - name: ANVIL_ADMIN_API
              value: "true"
            - name: ANVIL_REPLICATION_CONCURRENCY
              value: "0"
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: anvil-redis
                  key: password
            - name: ANVIL_SHARED_CACHE_URL
              value: redis://:$(REDIS_PASSWORD)@anvil-redis:6379
            - name: ANVIL_TLS_CERTIFICATE
              value: /etc/anvil/clients-tls/tls.crt
            - name: ANVIL_TLS_KEY
              value: /etc/anvil/clients-tls/tls.key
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
            - name: ANVIL_RECLAIM_DELAY
              value: 24h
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
              memory: 1Gi
            requests:
              cpu: 100m
              memory: 512Mi
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: services-tls, mountPath: /etc/anvil/services-tls, readOnly: true }
            - { name: clients-tls, mountPath: /etc/anvil/clients-tls, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        - name: services-tls
          secret: { secretName: anvil-cluster-tls, defaultMode: 0440 }
        - name: clients-tls
          secret: { secretName: s3-tls, defaultMode: 0440 }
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
        team: platform
    spec:
      serviceAccountName: anvil-gc-worker
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      priorityClassName: storage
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
          image: registry.example.com/anvil/gc-worker-service:1.2.3
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "eu-west-1"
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
            - name: ANVIL_CLUSTER_TLS_CERTIFICATE
              value: /etc/anvil/services-tls/tls.crt
            - name: ANVIL_CLUSTER_TLS_KEY
              value: /etc/anvil/services-tls/tls.key
            - name: ANVIL_CLUSTER_TLS_CA
              value: /etc/anvil/services-tls/ca.crt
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
            - name: ANVIL_RECLAIM_DELAY
              value: 24h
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
            - { name: services-tls, mountPath: /etc/anvil/services-tls, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        - name: services-tls
          secret: { secretName: anvil-cluster-tls, defaultMode: 0440 }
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
        team: platform
    spec:
      serviceAccountName: anvil-metadata
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      priorityClassName: storage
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
          image: registry.example.com/anvil/metadata-service:1.2.3
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "eu-west-1"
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
            - name: ANVIL_CLUSTER_TLS_CERTIFICATE
              value: /etc/anvil/services-tls/tls.crt
            - name: ANVIL_CLUSTER_TLS_KEY
              value: /etc/anvil/services-tls/tls.key
            - name: ANVIL_CLUSTER_TLS_CA
              value: /etc/anvil/services-tls/ca.crt
            - name: GLOBAL_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: anvil-global-app
                  key: uri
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
            - name: ANVIL_RECLAIM_DELAY
              value: 24h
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
            - { name: services-tls, mountPath: /etc/anvil/services-tls, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        - name: services-tls
          secret: { secretName: anvil-cluster-tls, defaultMode: 0440 }
---
# Source: anvil/templates/redis/bundled.yaml
# One pod without a volume is sufficient: entries are valid for less than a second, and gateways work without them.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: anvil-redis
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: redis
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      app.kubernetes.io/component: redis
  template:
    metadata:
      labels:
        app.kubernetes.io/name: anvil
        app.kubernetes.io/instance: anvil
        app.kubernetes.io/component: redis
        team: platform
    spec:
      serviceAccountName: anvil-redis
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      priorityClassName: storage
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: redis
          image: redis:8
          command: [redis-server]
          args: [--requirepass, $(REDIS_PASSWORD), --save, "", --maxmemory, 128mb, --maxmemory-policy, allkeys-lru]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef: { name: anvil-redis, key: password }
          ports:
            - { name: redis, containerPort: 6379 }
          readinessProbe:
            tcpSocket: { port: redis }
            periodSeconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 16Mi }
---
# Source: anvil/templates/every-service.yaml
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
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
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: anvil-gateway
  minReplicas: 3
  maxReplicas: 12
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 70 }
    - type: Pods
      pods:
        metric: { name: anvil_s3_requests_active }
        target: { type: AverageValue, averageValue: "100" }
  behavior:
    scaleDown: { stabilizationWindowSeconds: 300 }
---
# Source: anvil/templates/every-service.yaml
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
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
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: anvil-gc-worker
  minReplicas: 1
  maxReplicas: 6
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 70 }
  behavior:
    scaleDown: { stabilizationWindowSeconds: 300 }
---
# Source: anvil/templates/every-service.yaml
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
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
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: anvil-metadata
  minReplicas: 2
  maxReplicas: 6
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 70 }
  behavior:
    scaleDown: { stabilizationWindowSeconds: 300 }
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
        team: platform
    spec:
      serviceAccountName: anvil-membership
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      priorityClassName: storage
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
          image: registry.example.com/anvil/membership-service:1.2.3
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "eu-west-1"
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
            - name: ANVIL_CLUSTER_TLS_CERTIFICATE
              value: /etc/anvil/services-tls/tls.crt
            - name: ANVIL_CLUSTER_TLS_KEY
              value: /etc/anvil/services-tls/tls.key
            - name: ANVIL_CLUSTER_TLS_CA
              value: /etc/anvil/services-tls/ca.crt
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
            - name: ANVIL_RECLAIM_DELAY
              value: 24h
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
            - { name: services-tls, mountPath: /etc/anvil/services-tls, readOnly: true }
            - { name: data, mountPath: /data }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        - name: services-tls
          secret: { secretName: anvil-cluster-tls, defaultMode: 0440 }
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
  replicas: 12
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
        team: platform
    spec:
      serviceAccountName: anvil-storage
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      priorityClassName: storage
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/component: storage
                app.kubernetes.io/instance: anvil
                app.kubernetes.io/name: anvil
            topologyKey: kubernetes.io/hostname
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
          image: registry.example.com/anvil/storage-node-service:1.2.3
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: REGION
              value: "eu-west-1"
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
            - name: ANVIL_CLUSTER_TLS_CERTIFICATE
              value: /etc/anvil/services-tls/tls.crt
            - name: ANVIL_CLUSTER_TLS_KEY
              value: /etc/anvil/services-tls/tls.key
            - name: ANVIL_CLUSTER_TLS_CA
              value: /etc/anvil/services-tls/ca.crt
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
              value: /drives/1,/drives/2,/drives/3,/drives/4
            - name: ANVIL_RECLAIM_DELAY
              value: 24h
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
            # A subfolder, because the root of the volume may contain lost+found.
            - { name: drive-2, mountPath: /drives/2, subPath: anvil }
            # A subfolder, because the root of the volume may contain lost+found.
            - { name: drive-3, mountPath: /drives/3, subPath: anvil }
            # A subfolder, because the root of the volume may contain lost+found.
            - { name: drive-4, mountPath: /drives/4, subPath: anvil }
            - { name: services-tls, mountPath: /etc/anvil/services-tls, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        - name: services-tls
          secret: { secretName: anvil-cluster-tls, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata:
        name: drive-1
        annotations:
          helm.sh/resource-policy: keep
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: local
        resources:
          requests: { storage: 1Ti }
    - metadata:
        name: drive-2
        annotations:
          helm.sh/resource-policy: keep
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: local
        resources:
          requests: { storage: 1Ti }
    - metadata:
        name: drive-3
        annotations:
          helm.sh/resource-policy: keep
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: local
        resources:
          requests: { storage: 1Ti }
    - metadata:
        name: drive-4
        annotations:
          helm.sh/resource-policy: keep
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: local
        resources:
          requests: { storage: 1Ti }
---
# Source: anvil/templates/network/ingress.yaml
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: anvil-gateway-s3
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
  annotations:
    # Annotations for ingress-nginx: no size limit, and no buffering of objects on disk.
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-http-version: "1.1"
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS
    nginx.ingress.kubernetes.io/proxy-read-timeout: "300"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "300"
spec:
  ingressClassName: nginx
  tls:
    - hosts: ["s3.example.com","*.s3.example.com"]
      secretName: s3-tls
  rules:
    - host: "s3.example.com"
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: anvil-gateway
                port: { name: s3 }
    - host: "*.s3.example.com"
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: anvil-gateway
                port: { name: s3 }
---
# Source: anvil/templates/network/ingress.yaml
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: anvil-gateway-grpc
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: GRPCS
    # Streams have no size limit and no fixed duration.
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "300"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "300"
spec:
  ingressClassName: nginx
  tls:
    - hosts: [grpc.example.com]
      secretName: s3-tls
  rules:
    - host: grpc.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: anvil-gateway
                port: { name: api }
---
# Source: anvil/templates/postgres/cloudnativepg.yaml
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: anvil-global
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
    initdb: { database: anvil_global, owner: anvil, encoding: UTF8, postInitApplicationSQL: ["grant pg_monitor to anvil"] }
  storage:
    size: 100Gi
    storageClass: fast
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: "1"
      memory: 2Gi
  inheritedMetadata:
    annotations: {}
    labels:
      team: platform
  priorityClassName: storage
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters: { barmanObjectName: archive }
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
    size: 100Gi
    storageClass: fast
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: "1"
      memory: 2Gi
  inheritedMetadata:
    annotations: {}
    labels:
      team: platform
  priorityClassName: storage
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters: { barmanObjectName: archive }
---
# Source: anvil/templates/network/gateway-api.yaml
apiVersion: gateway.networking.k8s.io/v1
kind: GRPCRoute
metadata:
  name: anvil-gateway-grpc
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  parentRefs:
    - name: public
  hostnames:
    - grpc.example.com
  rules:
    - backendRefs:
        - { name: anvil-gateway, port: 50051 }
---
# Source: anvil/templates/network/gateway-api.yaml
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: anvil-gateway-s3
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: gateway
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  parentRefs:
    - name: public
  hostnames:
    - s3.example.com
  rules:
    - matches:
        - path: { type: PathPrefix, value: / }
      timeouts: { request: 0s }
      backendRefs:
        - { name: anvil-gateway, port: 9000 }
---
# Source: anvil/templates/monitoring/prometheus-operator.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: anvil
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  # Every alert has a section in docs/operations/monitoring.md. Test: promtool test rules alerts-test.yml
  groups:
    - name: anvil
      rules:
        - alert: AnvilServiceDown
          expr: up{job=~".*anvil.*"} == 0
          for: 2m
          labels: { severity: critical }
          annotations:
            summary: "{{ $labels.job }} on {{ $labels.instance }} cannot be scraped"
            description: "The process has ended or hangs, or its management port is unreachable."
            runbook: docs/operations/monitoring.md#anvilservicedown
        - alert: AnvilS3Errors
          expr: sum(rate(anvil_s3_requests_seconds_count{status=~"5..",code!="SlowDown"}[5m])) / sum(rate(anvil_s3_requests_seconds_count[5m])) > 0.01
          for: 5m
          labels: { severity: critical }
          annotations:
            summary: "{{ $value | humanizePercentage }} of the S3 requests fail with a server error"
            description: "More than 1 % of the requests got a status of 500 or above, other than SlowDown."
            runbook: docs/operations/monitoring.md#anvils3errors
        - alert: AnvilS3Slow
          expr: histogram_quantile(0.99, sum by (le, operation) (rate(anvil_s3_first_byte_seconds_bucket{operation=~"GetObject|HeadObject|ListObjectsV2"}[5m]))) > 5
          for: 10m
          labels: { severity: warning }
          annotations:
            summary: "{{ $labels.operation }} needs {{ $value }} s for the first byte at the 99th percentile"
            description: "Drives, databases or gateways are overloaded. The time that clients need for the download does not count."
            runbook: docs/operations/monitoring.md#anvils3slow
        - alert: AnvilGrpcErrors
          # Excludes membership: its streams last as long as the services, so a restart ends all of them with an error.
          expr: sum by (rpc_service) (rate(grpc_server_seconds_count{rpc_service=~"anvil.*",rpc_service!~"anvil.membership.*",grpc_status_code=~"UNKNOWN|INTERNAL|DATA_LOSS|UNAVAILABLE"}[5m])) / sum by (rpc_service) (rate(grpc_server_seconds_count[5m])) > 0.01
          for: 5m
          labels: { severity: critical }
          annotations:
            summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.rpc_service }} fail with a server error"
            description: "More than 1 % of the calls ended with UNAVAILABLE, INTERNAL, UNKNOWN or DATA_LOSS."
            runbook: docs/operations/monitoring.md#anvilgrpcerrors
        - alert: AnvilGrpcSlow
          expr: histogram_quantile(0.99, sum by (le, rpc_service, rpc_method) (rate(grpc_server_seconds_bucket{rpc_method=~"HeadObject|DeleteObject|LookUp.*|Commit.*"}[5m]))) > 1
          for: 10m
          labels: { severity: warning }
          annotations:
            summary: "{{ $labels.rpc_method }} of {{ $labels.rpc_service }} takes more than a second at the 99th percentile"
            description: "Calls without content are slow, because databases or services are overloaded."
            runbook: docs/operations/monitoring.md#anvilgrpcslow
        - alert: AnvilGatewaysFull
          expr: sum(rate(anvil_s3_requests_seconds_count{code="SlowDown"}[5m])) > 0
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: "Gateways refuse requests with SlowDown"
            description: "A gateway has reached its limit of concurrent requests (ANVIL_MAX_REQUESTS), and requests have waited too long."
            runbook: docs/operations/monitoring.md#anvilgatewaysfull
        - alert: AnvilObjectsUnreadable
          expr: max(anvil_redundancy_unreadable_objects) > 0
          for: 2m
          labels: { severity: critical }
          annotations:
            summary: "{{ $value }} objects have too few shards to be read"
            description: "More drives are missing than their parity allows. Keep the missing disks."
            runbook: docs/operations/monitoring.md#anvilobjectsunreadable
        - alert: AnvilObjectsAtRisk
          expr: max(anvil_redundancy_degraded_objects) > 0 and min(anvil_redundancy_survives{part="objects",domain="disk"}) == 0
          for: 10m
          labels: { severity: critical }
          annotations:
            summary: "{{ $value }} objects lack shards, and one more failed disk can lose data"
            description: "Do not stop a node or remove a drive until they are repaired."
            runbook: docs/operations/monitoring.md#anvilobjectsatrisk
        - alert: AnvilObjectsDegraded
          expr: max(anvil_redundancy_degraded_objects) > 0
          for: 15m
          labels: { severity: warning }
          annotations:
            summary: "{{ $value }} objects lack shards"
            description: "They survive fewer failures until they are repaired. `anvil status` shows the progress."
            runbook: docs/operations/monitoring.md#anvilobjectsdegraded
        - alert: AnvilRedundancyUnknown
          expr: max(anvil_redundancy_known) == 0
          for: 5m
          labels: { severity: critical }
          annotations:
            summary: "No gateway knows which failures the store survives"
            description: "A database does not answer, or there are no drives. The other alerts about redundancy cannot fire."
            runbook: docs/operations/monitoring.md#anvilredundancyunknown
        - alert: AnvilCatalogueCopiesMissing
          expr: max(anvil_catalogue_standbys_missing) > 0
          for: 15m
          labels: { severity: warning }
          annotations:
            summary: "The catalogue lacks {{ $value }} synchronous standbys"
            description: "No object can be read without the catalogue."
            runbook: docs/operations/monitoring.md#anvilcataloguecopiesmissing
        - alert: AnvilCatalogueIsWeakest
          expr: count(anvil_redundancy_survives{part="store",domain!="zone"} == 0 and ignoring (part) anvil_redundancy_survives{part="objects"} > 0) > 0
          for: 15m
          labels: { severity: warning }
          annotations:
            summary: "The objects survive the loss of a disk or a node, but the catalogue is not known to"
            description: "`anvil status` names the place of the catalogue and its copies."
            runbook: docs/operations/monitoring.md#anvilcatalogueisweakest
        - alert: AnvilCatalogueClocksDiffer
          expr: max(anvil_catalogue_clock_difference_seconds) > 10
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: "The clocks of the catalogue's members differ by {{ $value }} seconds"
            description: "A failover would shift the times of the history and of retention periods."
            runbook: docs/operations/monitoring.md#anvilcatalogueclocksdiffer
        - alert: AnvilBackupFailing
          expr: max(anvil_backup_failing) == 1
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: "The last backup of the catalogue has failed, or the scheduled one is overdue"
            description: "`anvil status` has the reason and the time of the last backup."
            runbook: docs/operations/monitoring.md#anvilbackupfailing
        - alert: AnvilDeletionsHalted
          expr: max(anvil_deletions_halted) == 1
          for: 1h
          labels: { severity: warning }
          annotations:
            summary: "The deletion of shards is halted after a restore or a recovery"
            description: "No space is freed until an administrator resumes it."
            runbook: docs/operations/monitoring.md#anvildeletionshalted
        - alert: AnvilBackgroundTaskStuck
          expr: max by (instance) (anvil_background_task_stuck) == 1
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: "A background task of {{ $labels.instance }} hangs or keeps failing"
            description: "`anvil status` and the console name the task and the reason."
            runbook: docs/operations/monitoring.md#anvilbackgroundtaskstuck
        - alert: AnvilDriveFailed
          expr: anvil_storage_drive_failed == 1
          for: 0m
          labels: { severity: critical }
          annotations:
            summary: "Drive {{ $labels.drive }} on {{ $labels.instance }} has failed"
            description: "After an I/O error no more shards are written to it."
            runbook: docs/operations/monitoring.md#anvildrivefailed
        - alert: AnvilDriveSlow
          expr: anvil_storage_drive_slow == 1
          for: 0m
          labels: { severity: warning }
          annotations:
            summary: "Drive {{ $labels.drive }} on {{ $labels.instance }} is much slower than its peers"
            description: "Requests avoid it where that costs no redundancy."
            runbook: docs/operations/monitoring.md#anvildriveslow
        - alert: AnvilDriveCorruption
          expr: increase(anvil_storage_drive_corruptions_total[1h]) > 0
          for: 0m
          labels: { severity: critical }
          annotations:
            summary: "Drive {{ $labels.drive }} on {{ $labels.instance }} returned corrupt records"
            description: "Checksums did not match. Clients got the correct data from other shards. The drive may be failing."
            runbook: docs/operations/monitoring.md#anvildrivecorruption
        - alert: AnvilDriveAlmostFull
          expr: anvil_storage_drive_usable_bytes / (anvil_storage_drive_usable_bytes + anvil_storage_drive_used_bytes) < 0.04
          for: 15m
          labels: { severity: warning }
          annotations:
            summary: "Drive {{ $labels.drive }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free space"
            description: "Full drives refuse writes."
            runbook: docs/operations/monitoring.md#anvildrivealmostfull
        - alert: AnvilMembersDown
          expr: max(sum by (instance) (anvil_membership_services{role="storage",state=~"down|lost"})) > 0
          for: 5m
          labels: { severity: critical }
          annotations:
            summary: "{{ $value }} storage nodes are down or lost"
            description: "Objects are read without their shards. Further failures may make objects unreadable."
            runbook: docs/operations/monitoring.md#anvilmembersdown
        - alert: AnvilAddressUnreachable
          expr: anvil_cluster_unreachable_addresses > 0
          for: 15m
          labels: { severity: warning }
          annotations:
            summary: "Other nodes do not reach {{ $value }} addresses of {{ $labels.instance }}"
            description: "If the drives of a node are unreachable, its shards count as lost when other nodes read."
            runbook: docs/operations/monitoring.md#anviladdressunreachable
        - alert: AnvilTasksOverdue
          expr: max by (type) (anvil_tasks_overdue_seconds{state="pending"}) > 3600
          for: 10m
          labels: { severity: warning }
          annotations:
            summary: "Tasks {{ $labels.type }} have been due for {{ $value | humanizeDuration }}"
            description: "There are too few workers, or they are down or fail."
            runbook: docs/operations/monitoring.md#anviltasksoverdue
        - alert: AnvilDeadLetters
          expr: max by (type) (anvil_tasks_queued{state="dead_letter"}) > 0
          for: 0m
          labels: { severity: warning }
          annotations:
            summary: "{{ $value }} tasks {{ $labels.type }} are dead letters"
            description: "They failed too often. Only drains are repeated automatically."
            runbook: docs/operations/monitoring.md#anvildeadletters
        - alert: AnvilReplicationDelayed
          expr: max(anvil_replication_lag_seconds) > 900
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: "The replication to another site is {{ $value | humanizeDuration }} behind"
            description: "If this site was lost now, the other one would not have the latest versions."
            runbook: docs/operations/monitoring.md#anvilreplicationdelayed
        - alert: AnvilNotificationsDelayed
          expr: max by (target) (anvil_events_lag_seconds) > 900
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: "The notifications for {{ $labels.target }} are {{ $value | humanizeDuration }} behind"
            description: "Events that leave the change feed before they are sent are lost for this target."
            runbook: docs/operations/monitoring.md#anvilnotificationsdelayed
        - alert: AnvilMassDeletion
          expr: max by (tenant, bucket, undo_at, author) (anvil_bucket_mass_deletion_objects) > 0
          labels: { severity: warning }
          annotations:
            summary: "{{ $value }} objects of the bucket {{ $labels.bucket }} were deleted or overwritten in a short time"
            description: "To undo this, run the command that is printed by anvil history {{ $labels.bucket }}"
            runbook: docs/operations/monitoring.md#anvilmassdeletion
        - alert: AnvilOutboxStuck
          expr: max(anvil_outbox_entries) > 10000
          for: 10m
          labels: { severity: warning }
          annotations:
            summary: "{{ $value }} tasks of the region wait in the outbox"
            description: "The global database is unreachable or slow. No data is lost, but deleted objects still use space."
            runbook: docs/operations/monitoring.md#anviloutboxstuck
        - alert: AnvilShardsMissing
          expr: sum(rate(anvil_blob_damages_total[15m])) > 0
          for: 15m
          labels: { severity: warning }
          annotations:
            summary: "Reads find missing shards"
            description: "Shards are repeatedly missing, corrupt or unreachable. Clients still get their data."
            runbook: docs/operations/monitoring.md#anvilshardsmissing
        - alert: AnvilDatabaseDiskAlmostFull
          expr: min by (instance) (anvil_database_free_bytes) < 2 * 1024^3
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: "The file system of PostgreSQL on {{ $labels.instance }} has only {{ $value | humanize1024 }}B free"
            description: "Uploads, copies and other additions are refused when it is nearly full."
            runbook: docs/operations/monitoring.md#anvildatabasediskalmostfull
        - alert: AnvilDatabaseFull
          expr: max(anvil_database_full) == 1
          for: 0m
          labels: { severity: critical }
          annotations:
            summary: "The file system of PostgreSQL is nearly full, so additions are refused"
            description: "Uploads, copies and other additions fail with 507 InsufficientStorage. Reads and deletions work."
            runbook: docs/operations/monitoring.md#anvildatabasefull
        - alert: AnvilDatabasePoolFull
          expr: max by (instance, pool) (hikaricp_connections_pending) > 0
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: "Calls wait for connections to the {{ $labels.pool }} database on {{ $labels.instance }}"
            description: "The pool (ANVIL_DATABASE_POOL_SIZE) or PostgreSQL is too small for the load."
            runbook: docs/operations/monitoring.md#anvildatabasepoolfull
        - alert: AnvilCertificateEnds
          expr: min by (job, bundle) (ssl_chain_expiry_seconds) < 7 * 86400
          for: 1h
          labels: { severity: warning }
          annotations:
            summary: "A certificate of {{ $labels.job }} expires within a week (bundle {{ $labels.bundle }})"
            description: "After that, connections fail: those of clients for the bundle public, those of other services for cluster-files."
            runbook: docs/operations/monitoring.md#anvilcertificateends
        - alert: AnvilHeapFull
          expr: sum by (instance) (jvm_memory_used_bytes{area="heap",job=~".*anvil.*"}) / sum by (instance) (jvm_memory_max_bytes{area="heap",job=~".*anvil.*"} > 0) > 0.95
          for: 15m
          labels: { severity: warning }
          annotations:
            summary: "The heap of {{ $labels.instance }} is {{ $value | humanizePercentage }} full"
            description: "The process may end with an OutOfMemoryError. Give it more memory or limit its requests."
            runbook: docs/operations/monitoring.md#anvilheapfull
---
# Source: anvil/templates/postgres/cloudnativepg.yaml
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: anvil-global
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: postgres
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  cluster: { name: anvil-global }
  schedule: "0 47 1 * * *"
  # The archived log is of no use before the first backup.
  immediate: true
  backupOwnerReference: cluster
  method: plugin
  pluginConfiguration: { name: barman-cloud.cloudnative-pg.io }
---
# Source: anvil/templates/postgres/cloudnativepg.yaml
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: anvil-regional
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: postgres
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  cluster: { name: anvil-regional }
  schedule: "0 47 1 * * *"
  # The archived log is of no use before the first backup.
  immediate: true
  backupOwnerReference: cluster
  method: plugin
  pluginConfiguration: { name: barman-cloud.cloudnative-pg.io }
---
# Source: anvil/templates/monitoring/prometheus-operator.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: anvil
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
    release: prometheus
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: anvil
      app.kubernetes.io/instance: anvil
      anvil.dev/metrics: "true"
  endpoints:
    - { port: management, path: /actuator/prometheus, interval: 15s }
---
# Source: anvil/templates/storage/admission-policy.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: anvil-storage.s3
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: storage
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - { apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets, statefulsets/scale] }
  matchConditions:
    - name: ours
      expression: object.metadata.name.startsWith("anvil-storage")
  validations:
    # The annotation is on the StatefulSet, because Helm updates it before this policy.
    - expression: >-
        object.spec.replicas >= oldObject.spec.replicas
        || (has(object.metadata.annotations) && 'anvil.dev/allow-scale-down' in object.metadata.annotations)
      message: the shards on the removed nodes would be unavailable; drain them first, then upgrade with storage.allowScaleDown=true
---
# Source: anvil/templates/storage/admission-policy.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: anvil-storage.s3
  labels:
    app.kubernetes.io/name: anvil
    app.kubernetes.io/instance: anvil
    app.kubernetes.io/component: storage
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: anvil-0.1.0
spec:
  policyName: anvil-storage.s3
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels: { kubernetes.io/metadata.name: s3 }
