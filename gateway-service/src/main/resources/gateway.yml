spring:
  config:
    import: classpath:anvil-service.yml
  application:
    name: gateway-service
  main:
    banner-mode: "off"
  threads:
    virtual:
      enabled: true
  grpc:
    server:
      servlet:
        enabled: false
      # Clients need no token for it and could keep any number of its calls open.
      reflection:
        enabled: false
      shutdown:
        grace-period: 20s
  lifecycle:
    timeout-per-shutdown-phase: 25s
  autoconfigure:
    exclude:
      # On the class path only if metadata-service runs in the same process.
      - org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration
      - org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration
      - org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration
      - org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration
      - org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration
      - org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration
      - org.springframework.boot.persistence.autoconfigure.PersistenceExceptionTranslationAutoConfiguration
      - org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration
      - org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration
      - org.springframework.boot.data.autoconfigure.metrics.DataRepositoryMetricsAutoConfiguration
      - org.springframework.boot.data.autoconfigure.web.DataWebAutoConfiguration

# Tomcat serves only the actuator. S3 and gRPC have their own addresses, see below.
server:
  address: ${ANVIL_GATEWAY_MANAGEMENT_BIND:0.0.0.0}
  port: ${ANVIL_GATEWAY_MANAGEMENT_PORT:20052}
  shutdown: graceful

management:
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,gateway

logging:
  level:
    # Readers cancel a stream when they have the data that they need. Netty logs a warning for each cancellation.
    io.grpc.netty.NettyServerHandler: error
    # A stack trace for each connection that ends with a malformed frame, which any client can send.
    io.grpc.netty.NettyServerTransport.connections: warn
    # A line for each connection that is closed while its client does not read.
    io.netty.handler.ssl.SslHandler: error
    # The clients of brokers log their settings and each attempt to connect. The gateway reports an outage in one line.
    org.apache.kafka: "off"
    com.rabbitmq: "off"

# Spring binds ANVIL_* by name. Only variables with other names need an entry (ADR 44).
anvil:
  gateway:
    s3-address: ${HTTP_BIND_ADDR:0.0.0.0:9000}
    api-address: ${API_LISTEN_ADDR:${GRPC_BIND_ADDR:0.0.0.0:50051}}
    public-address: ${PUBLIC_API_ADDR:${PUBLIC_GRPC_ADDR:}}
    forward:
      secret: ${jwt.secret:}
      secret-also-accepted: ${jwt.secret-also-accepted:}
  metadata:
    addresses: ${METADATA_ADDRS:}
  membership-link:
    addresses: ${MEMBERSHIP_ADDRS:}
