# All features enabled, except the dashboards, which are long.
region: eu-west-1
image: { registry: registry.example.com, tag: 1.2.3, pullSecrets: [{ name: registry }] }
pods: { priorityClassName: storage, podLabels: { team: platform } }
secrets: { existing: anvil-given }
tls: { clients: s3-tls, services: anvil-cluster-tls }
extraEnv: [{ name: ANVIL_RECLAIM_DELAY, value: 24h }]
postgresql:
  mode: cloudnativepg
  cloudnativepg: { instances: 3, storage: { size: 100Gi, className: fast }, backup: { objectStore: archive } }
gateway:
  s3Domain: s3.example.com
  service: { type: LoadBalancer, annotations: { example.com/balancer: internal } }
  autoscaling: { enabled: true, min: 3, max: 12, requestsServed: 100 }
  nodeSelector: { role: front }
  tolerations: [{ key: front, operator: Exists }]
adminGateway: { enabled: true }
sharedCache: { mode: bundled, bundled: { password: secret } }
metadata: { autoscaling: { enabled: true } }
storage: { replicas: 12, drives: { count: 4, size: 1Ti, className: local }, admissionPolicy: true, separateMachines: true }
gcWorker: { autoscaling: { enabled: true } }
console: { enabled: true, publicS3Endpoint: https://s3.example.com }
ingress: { enabled: true, host: s3.example.com, grpcHost: grpc.example.com, tlsSecret: s3-tls }
gatewayApi: { enabled: true, parentRefs: [{ name: public }], hostnames: [s3.example.com], grpcHostnames: [grpc.example.com] }
networkPolicy:
  clientsFrom: [{ namespaceSelector: { matchLabels: { role: clients } } }]
  adminsFrom: [{ namespaceSelector: { matchLabels: { role: operators } } }]
  monitoringFrom: [{ namespaceSelector: { matchLabels: { role: monitoring } } }]
monitoring:
  serviceMonitor: { enabled: true, labels: { release: prometheus } }
  rules: { enabled: true }
