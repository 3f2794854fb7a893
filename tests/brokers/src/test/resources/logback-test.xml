<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="dev.anvil" level="info"/>
  <root level="warn">
    <appender-ref ref="console"/>
  </root>
</configuration>
