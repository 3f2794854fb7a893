# All values with their defaults. values.schema.json describes every value; others are refused.

# An installation is one region. Regions share the global database and the secrets.
# With us-east-1 and no further region, clients may name any region.
region: us-east-1

image:
  # The host of the registry. The chart of a release contains that of its images. `localhost` for images that were
  # built on the nodes.
  registry: ""
  repository: anvil
  tag: ""
  # Pins the images: {gateway-service: sha256:..., metadata-service: ...}. The key of the image with all services is anvil.
  digests: {}
  pullPolicy: IfNotPresent
  pullSecrets: []

# Values for every pod of the chart. The section of each workload, such as `gateway`, `backup` or `postgresql.bundled`,
# accepts the same keys, and also extraEnv. Those with an account of their own accept serviceAccountAnnotations.
pods:
  podAnnotations: {}
  podLabels: {}
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  # A podAntiAffinity replaces the preference for different machines, but not separateMachines.
  affinity: {}
  # Replaces the preference for different zones. Without a labelSelector, a constraint counts the pods of its workload.
  topologySpreadConstraints: []
  extraVolumes: []
  extraVolumeMounts: []

# Three pods, each with all services, the console and the included PostgreSQL, instead of pods for each service. It
# cannot be changed after the installation (docs/operations/kubernetes.md).
compact:
  enabled: false
  # The volume of each pod for the catalogue and the logs.
  data: { size: 10Gi, className: "" }
  # The drives of each pod. With two, objects are stored as 4+2.
  drives: { count: 2, size: 100Gi, className: "" }
  javaOptions: ""
  resources:
    requests: { cpu: 500m, memory: 1280Mi }
    limits: { memory: 2Gi }
  # Never runs two pods on one machine, whose loss would stop the store. Set false to try it on one machine.
  separateMachines: true
  # Stops the store, but keeps the pods, for commands such as `anvil backup restore`.
  maintenance: false

secrets:
  # The name of a Secret with the keys cluster-secret, jwt-secret, encryption-key, admin-client-id and
  # admin-client-secret. Empty: the chart generates a Secret, which is kept after an uninstall and never changed. Argo
  # CD and `helm template` need a Secret of yours, because they would generate new values each time.
  existing: ""
  # Values for the generated Secret. Empty: random.
  clusterSecret: ""
  jwtSecret: ""
  encryptionKey: ""
  adminClientId: ""
  adminClientSecret: ""

tls:
  # A Secret with tls.crt and tls.key: the gateways accept only TLS. Empty: plain text, for a proxy that terminates TLS.
  # The console also needs the key ca.crt, which cert-manager adds for a private authority.
  clients: ""
  # A Secret with tls.crt, tls.key and ca.crt for the DNS name anvil-cluster, for example from cert-manager, for
  # the mutual TLS between services. Empty: they derive their certificates from the cluster secret.
  services: ""
  # A ConfigMap with ca.crt: authorities to trust for identity providers, webhooks and other sites, in addition to those
  # of Java. kube-root-ca.crt: pods of this cluster sign in with their service accounts (docs/operations/single-sign-on.md).
  trustedAuthorities: ""

# Environment variables for all services, for settings without a value in this file, for example [{name:
# ANVIL_HISTORY_RETENTION, value: 72h}]. See docs/operations/settings.md.
extraEnv: []

# Buckets, users and policies, which a Job applies after each install and upgrade (docs/operations/apply.md).
apply:
  # The content of the file, for example {buckets: {photos: {versioning: enabled}}}. Empty: no Job.
  manifest: {}
  # Instead, a ConfigMap with the key anvil.yml.
  existingConfigMap: ""
  # Secrets whose keys the file refers to, as {file: KEY}.
  existingSecrets: []
  # Delete the users, keys and policies that the file omits. Buckets are never deleted.
  prune: false
  # The URL of the administration API, if the certificate of tls.clients does not name its Service.
  endpoint: ""

# Backups by a CronJob (docs/operations/backup.md).
backup:
  # A bucket of another store: https://HOST/BUCKET/PREFIX. Empty: no backups.
  to: ""
  # A Secret with ANVIL_BACKUP_ACCESS_KEY and ANVIL_BACKUP_SECRET_KEY, and ANVIL_BACKUP_REGION if the store needs it.
  existingSecret: ""
  schedule: "17 2 * * *"
  # The longest time between two runs of the schedule. Anvil warns when a backup is late by as much again.
  every: 1d
  keep: 7
  # Leaves out the content of the objects, so that a restore needs the volumes of the storage pods.
  catalogueOnly: false
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1Gi }

postgresql:
  # bundled: one PostgreSQL pod for evaluation. cloudnativepg: two clusters of the CloudNativePG operator. external:
  # your databases. To change it later, see "Changing the database" in docs/operations/kubernetes.md.
  mode: bundled
  # For each database, unless it is external. It is enough for 14 metadata pods. A change restarts PostgreSQL.
  maxConnections: 300
  bundled:
    image: postgres:18
    password: ""
    storage: { size: 10Gi, className: "" }
    resources:
      requests: { cpu: 250m, memory: 512Mi }
      limits: { memory: 1Gi }
  cloudnativepg:
    instances: 3
    imageName: ""
    # Only one region has the global database. Set false in the others, and its URL in postgresql.external.globalUrl.
    global: true
    storage: { size: 50Gi, className: "" }
    resources:
      requests: { cpu: "1", memory: 2Gi }
      limits: { memory: 2Gi }
    # Continuous backups by the Barman Cloud plugin, which must be installed.
    backup:
      # The name of an ObjectStore of that plugin in this namespace. Empty: no such backups.
      objectStore: ""
      # For the full backups. The first field is the second.
      schedule: "0 47 1 * * *"
  external:
    # A Secret with the keys global-url and regional-url. Alternatively set the URLs below.
    existingSecret: ""
    globalUrl: ""
    regionalUrl: ""

gateway:
  replicas: 2
  # The domain for bucket names in the host, such as photos.s3.example.com. The Ingress then serves its wildcard too.
  s3Domain: ""
  # The maximum number of concurrent requests per pod. 0: calculated from the heap size.
  maxRequests: 0
  # The maximum request rate of a user per pod. 0: no limit.
  userRequestsPerSecond: 0
  # Addresses or ranges of proxies whose X-Forwarded-For and X-Forwarded-Proto are trusted, such as the ingress:
  # [10.0.0.0/8].
  trustedProxies: []
  # Accepts signature version 2, which boto3 still uses for presigned URLs in us-east-1.
  sigV2: true
  # Serves the administration API on port 50051. If others can reach this port, use adminGateway instead.
  # The compact mode otherwise serves it on a port of its own (docs/operations/kubernetes.md).
  adminApi: false
  shutdownDelay: 10s
  javaOptions: ""
  resources:
    requests: { cpu: 500m, memory: 1Gi }
    limits: { memory: 2Gi }
  service: { type: ClusterIP, annotations: {} }
  autoscaling:
    enabled: false
    min: 2
    max: 10
    cpuPercent: 70
    # The target for the average number of requests in progress per pod (metric anvil_s3_requests_active of a metrics
    # adapter). 0: only CPU.
    requestsServed: 0
  disruptionBudget: { maxUnavailable: 1 }

# A management node: a further gateway for the administration API and the console, which gets no requests of clients.
# Its other settings are those of `gateway`.
adminGateway:
  enabled: false
  replicas: 1
  javaOptions: ""
  resources:
    requests: { cpu: 100m, memory: 512Mi }
    limits: { memory: 1Gi }

# Redis, in which gateways share credentials and buckets. It reduces the queries of many gateways to the global database.
sharedCache:
  # none, bundled: one pod of Redis, or external: your Redis.
  mode: none
  bundled:
    image: redis:8
    # Letters and digits. Empty: random. Argo CD and `helm template` need a value.
    password: ""
    resources:
      requests: { cpu: 50m, memory: 64Mi }
      limits: { memory: 256Mi }
  external:
    # A Secret whose key url contains redis://[USER:PASSWORD@]HOST:PORT, or rediss:// for TLS.
    existingSecret: ""

metadata:
  replicas: 2
  poolSize: 16
  shutdownDelay: 5s
  javaOptions: ""
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1Gi }
  autoscaling: { enabled: false, min: 2, max: 6, cpuPercent: 70 }
  disruptionBudget: { maxUnavailable: 1 }

membership:
  replicas: 3
  javaOptions: ""
  storage: { size: 1Gi, className: "" }
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 512Mi }
  disruptionBudget: { maxUnavailable: 1 }

storage:
  # The number of storage nodes. The shards of an object are distributed over the nodes. The default scheme 4+2 needs
  # six.
  replicas: 6
  # One set of nodes per zone instead of `replicas`: [{name: eu-west-1a, replicas: 2}, ...].
  zones: []
  drives: { count: 1, size: 100Gi, className: "" }
  # Further nodes with other disks or machines: [{name: large, replicas: 3, drives: {count: 4, size: 8Ti}}]. A group may
  # also have zone, resources, nodeSelector and tolerations, and takes all other values from this section.
  groups: []
  shutdownDelay: 5s
  javaOptions: ""
  # Allows an upgrade to reduce the number of nodes. Shards on removed nodes cannot be read, so drain the nodes first
  # (docs/operations/kubernetes.md) and set this for one upgrade only.
  allowScaleDown: false
  # Also refuses `kubectl scale` to fewer nodes. Requires Kubernetes 1.30 and permissions for the whole cluster.
  admissionPolicy: false
  # Unless `limits.memory` is given, it is 2Gi, and 1Gi more for every 100 TB of a node's drives, for their indexes.
  resources:
    requests: { cpu: 500m, memory: 1Gi }
  # Never runs two storage nodes on one machine. With false they are distributed as far as possible.
  separateMachines: false
  # At most the number of nodes that an object can lose, which the chart checks: two with 4+2 on six nodes.
  disruptionBudget: { maxUnavailable: 1 }

gcWorker:
  replicas: 2
  concurrency: 16
  shutdownDelay: 0s
  javaOptions: ""
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1Gi }
  autoscaling: { enabled: false, min: 1, max: 6, cpuPercent: 70 }
  disruptionBudget: { maxUnavailable: 1 }

# The web console. It needs no rights: people sign in with their access keys.
console:
  enabled: false
  replicas: 2
  # The URL at which people reach S3, for the links that they share, for example https://s3.example.com.
  publicS3Endpoint: ""
  javaOptions: ""
  resources:
    requests: { cpu: 50m, memory: 256Mi }
    limits: { memory: 512Mi }

# The format of the logs: logstash, ecs or gelf for one JSON document per line; empty for plain text.
logFormat: logstash
# error, warn, info, debug or trace.
logLevel: info

ingress:
  enabled: false
  className: nginx
  # S3 and gRPC need different host names, because ingress-nginx uses one protocol per backend.
  host: s3.example.com
  grpcHost: ""
  consoleHost: ""
  tlsSecret: ""
  annotations: {}

# Routes of the Gateway API. S3 and gRPC need different host names, because a name can have only one kind of route.
gatewayApi:
  enabled: false
  parentRefs: []
  hostnames: []
  grpcHostnames: []

networkPolicy:
  enabled: true
  # Clients that may connect to the gateways, in addition to the pod of `helm test`. Empty: all.
  clientsFrom: []
  # Clients that may connect to the admin Service, in addition to the console and `kubectl port-forward`. Empty: none.
  adminsFrom: []
  # Clients that may connect to the management ports. Empty: all.
  monitoringFrom: []

monitoring:
  serviceMonitor: { enabled: false, interval: 15s, labels: {} }
  rules: { enabled: false, labels: {} }
  dashboards: { enabled: false, labels: { grafana_dashboard: "1" } }

# `helm test` uploads and downloads an object.
test:
  image: amazon/aws-cli:2.31.0
