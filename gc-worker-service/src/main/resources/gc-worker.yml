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

# Spring binds ANVIL_* by name. Only variables with other names need an entry (ADR 44).
anvil:
  metadata:
    addresses: ${METADATA_ADDRS:}
  membership-link:
    addresses: ${MEMBERSHIP_ADDRS:}
