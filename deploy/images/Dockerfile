# The images of Anvil, built by deploy/images/build. Target anvil: all services in one process, with PostgreSQL and the command
# anvil. Target service: the SERVICE gateway-service, metadata-service, storage-node-service, membership-service,
# gc-worker-service or console-service. RELEASE is the folder that `anvil package` creates for all packages.

ARG BASE=docker.io/library/debian:13-slim

FROM ${BASE} AS runtime
ARG RELEASE
COPY ${RELEASE}/runtime /opt/java
ENV PATH=/opt/java/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
COPY deploy/images/jvm-options /app/jvm-options
# PostgreSQL needs a user with a name. Data is written only to volumes and to /tmp, so the root file system can be
# read-only. A new volume gets the owner of the folder that it is mounted on, so the folders are created here.
RUN echo 'anvil:x:10001:10001:anvil:/tmp:/usr/sbin/nologin' >> /etc/passwd \
    && mkdir -p /data /drives/1 && chown -R 10001:10001 /data /drives
WORKDIR /tmp
ARG VERSION=0.1.0
ARG REVISION=unknown
LABEL org.opencontainers.image.description="Anvil, the S3-compatible object store that you run yourself" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"

# ---- One service -----------------------------------------------------------------------------------------------------

FROM runtime AS unpacked
ARG SERVICE
COPY ${SERVICE}/target/${SERVICE}.jar /unpacked/service.jar
# The jar is unpacked, because nested jars slow every start down by a second. The libraries are a separate layer,
# because they seldom change.
RUN java -Djarmode=tools -jar /unpacked/service.jar extract --destination /unpacked/app \
    && mv /unpacked/app/service.jar /unpacked/service-own.jar

FROM runtime AS service
ARG SERVICE
LABEL org.opencontainers.image.title="anvil ${SERVICE}"
COPY --from=unpacked /unpacked/app/lib /app/lib
COPY --from=unpacked /unpacked/service-own.jar /app/service.jar
USER 10001:10001
# Set this argument if the service uses another management port.
ARG MANAGEMENT_PORT=20052
ENV HEALTH_URL=http://127.0.0.1:${MANAGEMENT_PORT}/actuator/health/readiness
HEALTHCHECK --interval=15s --timeout=10s --start-period=3m CMD ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto", "-cp", "/app/service.jar", "dev.anvil.runtime.health.ReadinessProbeCommand"]
# The Vector API is only used if ISA-L does not work on this machine.
ENTRYPOINT ["java", "@/app/jvm-options", "--add-modules=jdk.incubator.vector", "-jar", "/app/service.jar"]

# ---- All services ----------------------------------------------------------------------------------------------------

FROM runtime AS all
ARG RELEASE
# Health checks that were written for MinIO's image use curl.
RUN command -v curl > /dev/null \
    || { apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/*; }
COPY ${RELEASE}/postgresql /app/postgresql
COPY ${RELEASE}/app/lib /app/lib
COPY ${RELEASE}/app/standalone.jar /app/service.jar
COPY --chmod=755 deploy/images/anvil /usr/local/bin/anvil
COPY --chmod=755 deploy/images/mc /usr/local/bin/mc
USER 10001:10001

# Creates the AOT caches of the JVM for the services and the console.
FROM all AS trained
ARG RELEASE
COPY ${RELEASE}/app/benchmarks.jar /tmp/benchmarks.jar
COPY --chmod=755 standalone/training-run /tmp/training-run
RUN HOME=/tmp /tmp/training-run /tmp/service.aot /tmp/data /app/service.jar /tmp/benchmarks.jar @/app/jvm-options \
    -Danvil.postgresql=/app/postgresql

# Runs a node by default, which also accepts the variables of MinIO. For other commands: docker exec CONTAINER anvil status.
FROM all AS anvil
LABEL org.opencontainers.image.title="anvil"
COPY --from=trained /tmp/service.aot /tmp/console.aot /app/
ENV ANVIL_DATA=/data HTTP_BIND_ADDR=0.0.0.0:9000 GRPC_BIND_ADDR=0.0.0.0:50051 CONSOLE_BIND_ADDR=0.0.0.0:9001 \
    HEALTH_URL=http://127.0.0.1:20052/actuator/health/readiness
HEALTHCHECK --interval=15s --timeout=10s --start-period=3m CMD curl -fsS -o /dev/null "$HEALTH_URL"
VOLUME /data
EXPOSE 9000 9001
ENTRYPOINT ["java", "@/app/jvm-options", "-Danvil.postgresql=/app/postgresql", "-XX:AOTCache=/app/service.aot", "-jar", "/app/service.jar"]
CMD ["server"]
