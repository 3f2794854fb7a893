spring:
  config:
    import: classpath:anvil-service.yml
  application:
    name: metadata-service
  main:
    banner-mode: "off"
  threads:
    virtual:
      enabled: true
  grpc:
    server:
      address: ${ANVIL_METADATA_BIND:0.0.0.0}
      port: ${ANVIL_METADATA_PORT:50061}
      servlet:
        enabled: false
      shutdown:
        grace-period: 20s

server:
  address: ${ANVIL_METADATA_BIND:0.0.0.0}
  port: ${ANVIL_METADATA_MANAGEMENT_PORT:20062}
  shutdown: graceful

management:
  health:
    db:
      # The indicator "catalogue" replaces it. It reports which database does not answer, and whether the service can
      # work without it.
      enabled: false
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,catalogue

logging:
  level:
    # When a database becomes unreachable, HikariCP logs a stack trace for every connection. The health indicator and
    # the relay report it in one line.
    com.zaxxer.hikari.pool.ProxyConnection: error
    com.zaxxer.hikari.pool.PoolBase: error

# Spring binds ANVIL_* by name. Only variables with other names need an entry (ADR 44).
anvil:
  membership-link:
    addresses: ${MEMBERSHIP_ADDRS:}
  database:
    global-url: ${GLOBAL_DATABASE_URL:}
    regional-url: ${REGIONAL_DATABASE_URL:}
  # Gateway and worker of the same process call the methods directly. Their duration is limited by that of SQL
  # statements.
  calls-on-calling-thread: true
