# What differs for a service that runs in `anvil up`. This file overrides the service's own one, and the settings of
# the node override both. The active profiles are the role of the service and, for one service, management-port.
spring.config.activate.on-profile: gateway
anvil:
  admin-api: true
  # Browsers find names below localhost without DNS.
  website-domain: s3-website.localhost
# Whether an orchestrator may count on this node, and stop the next one.
management.endpoint.health.group.rollout:
  include: readinessState,gateway,caughtUp
  status:
    order: down,out-of-service,unknown,up
    http-mapping: {down: 503, out-of-service: 503, unknown: 503}
---
spring.config.activate.on-profile: "!gateway"
server.address: 127.0.0.1
# Services of this process use the local addresses, whatever the public address of this machine is.
anvil.membership.public-addr: ""
# No client requests the health of the gRPC servers inside of the process.
spring.grpc.server.health.schedule.enabled: false
# A list would replace that of another document, so this one is composed of parts. The gateway has its own.
spring.autoconfigure.exclude: ${excluded.database:},${excluded.http:},${excluded.process-metrics:}
---
spring.config.activate.on-profile: membership | metadata | storage
spring.grpc.server:
  address: 127.0.0.1
  port: 0
---
spring.config.activate.on-profile: membership | storage | worker
excluded:
  # Boot would apply these because the libraries of metadata-service are on the common class path.
  database:
    org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration,
    org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration,
    org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration,
    org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration,
    org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration,
    org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration,
    org.springframework.boot.persistence.autoconfigure.PersistenceExceptionTranslationAutoConfiguration,
    org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration,
    org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration,
    org.springframework.boot.data.autoconfigure.metrics.DataRepositoryMetricsAutoConfiguration
---
spring.config.activate.on-profile: "!management-port"
spring.main.web-application-type: none
excluded:
  # A service without an HTTP port has no use for these, and each bean prolongs the start.
  http:
    org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration,
    org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration,
    org.springframework.boot.actuate.autoconfigure.info.InfoEndpointAutoConfiguration,
    org.springframework.boot.autoconfigure.context.MessageSourceAutoConfiguration,
    org.springframework.boot.autoconfigure.info.ProjectInfoAutoConfiguration,
    org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration,
    org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration,
    org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration,
    org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration,
    org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration
  # The metrics of the process are measured by one service only.
  process-metrics:
    org.springframework.boot.micrometer.metrics.autoconfigure.jvm.JvmMetricsAutoConfiguration,
    org.springframework.boot.micrometer.metrics.autoconfigure.logging.logback.LogbackMetricsAutoConfiguration,
    org.springframework.boot.micrometer.metrics.autoconfigure.system.SystemMetricsAutoConfiguration
---
# Without a gateway, another service reports the readiness of all (CombinedServicesHealth).
spring.config.activate.on-profile: membership & management-port
management.endpoint.health.group.readiness.include: readinessState,services
---
spring.config.activate.on-profile: metadata & management-port
management.endpoint.health.group.readiness.include: readinessState,catalogue,services
---
spring.config.activate.on-profile: storage & management-port
management.endpoint.health.group.readiness.include: readinessState,drives,membership,services
---
spring.config.activate.on-profile: worker & management-port
management.endpoint.health.group.readiness.include: readinessState,membership,services
