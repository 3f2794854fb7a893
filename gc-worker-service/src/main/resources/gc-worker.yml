spring:
  config:
    import: classpath:anvil-service.yml
  application:
    name: gc-worker-service
  main:
    banner-mode: "off"
  threads:
    virtual:
      enabled: true
  grpc:
    server:
      # Workers have no gRPC services.
      enabled: false

server:
  address: ${ANVIL_GC_WORKER_BIND:0.0.0.0}
  port: ${ANVIL_GC_WORKER_MANAGEMENT_PORT:20092}
  shutdown: graceful

management:
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,membership

anvil:
  cluster-secret: ${ANVIL_CLUSTER_SECRET:${CLUSTER_SECRET:}}
  cluster-secret-also-accepted: ${ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED:}
  zone: ${ANVIL_ZONE:}
  membership-link:
    addresses: ${MEMBERSHIP_ADDRS:}
    process-node-id: ${ANVIL_PROCESS_NODE_ID:}
  metadata:
    addresses: ${METADATA_ADDRS:}
    region: ${REGION:}
  repair:
    coder: ${ANVIL_CODER:AUTO}
    share: ${ANVIL_REPAIR_SHARE:0.15}
  worker:
    concurrency: ${ANVIL_WORKER_CONCURRENCY:16}
  lifecycle:
    every: ${ANVIL_LIFECYCLE_EVERY:6h}
    day: ${ANVIL_LIFECYCLE_DAY:24h}
  history-space:
    reclaim-delay: ${ANVIL_RECLAIM_DELAY:30s}
  sweep:
    every: ${ANVIL_SWEEP_EVERY:24h}
    max-share: ${ANVIL_SWEEP_MAX_SHARE:0.01}
  drain:
    concurrency: ${ANVIL_DRAIN_CONCURRENCY:4}
  rebalance:
    every: ${ANVIL_REBALANCE_EVERY:24h}
    settle: ${ANVIL_REBALANCE_SETTLE:1m}
    share: ${ANVIL_REBALANCE_SHARE:0.05}
    difference: ${ANVIL_REBALANCE_DIFFERENCE:0.02}
    concurrency: ${ANVIL_REBALANCE_CONCURRENCY:4}
  audit:
    every: ${ANVIL_AUDIT_EVERY:1h}
    ask-every: ${ANVIL_AUDIT_ASK_EVERY:10s}
    absence: ${ANVIL_DRIVE_ABSENCE:30m}
