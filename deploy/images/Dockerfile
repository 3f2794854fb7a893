# The images of Anvil, built by deploy/images/build. Target anvil: all services in one process, with PostgreSQL and the command
# anvil. Target service: the SERVICE gateway-service, metadata-service, storage-node-service, membership-service,
# gc-worker-service or console-service. RELEASE is the folder that `anvil package` creates for all packages, and
# target/images contains its libraries, divided into layers.

# The images contain only a few files of this one, which must be a Debian or an Ubuntu.
ARG BASE=docker.io/library/debian:13-slim

# ---- The layers of all images ----------------------------------------------------------------------------------------

FROM ${BASE} AS system-files
COPY deploy/images/copy-programs /copy-programs
# Data is written only to volumes and to /tmp, so the root file system can be read-only.
# A new volume gets the owner of the folder that it is mounted on, so the folders are created here.
RUN bash /copy-programs /system libc.so.6 libdl.so.2 libm.so.6 libpthread.so.0 librt.so.1 libstdc++.so.6 libz.so.1 \
    && cd /system \
    && mkdir -p etc tmp data drives/1 usr/bin usr/lib/locale \
    && for link in bin lib lib64; do if [ -L /$link ]; then cp -P /$link .; fi; done \
    && cp -r /usr/lib/locale/C.utf8 usr/lib/locale/ \
    && cp -r /usr/share/common-licenses usr/share/ \
    && cp /etc/os-release /etc/debian_version etc/ \
    && printf '%s\n' root:x:0:0:root:/:/sbin/nologin anvil:x:10001:10001:anvil:/tmp:/sbin/nologin > etc/passwd \
    && printf '%s\n' root:x:0: anvil:x:10001: > etc/group \
    && echo 'hosts: files dns' > etc/nsswitch.conf \
    && chmod 1777 tmp && chown -R 10001:10001 data drives

FROM scratch AS runtime
ARG RELEASE
COPY --from=system-files /system /
COPY ${RELEASE}/runtime /opt/java

FROM runtime AS shared
COPY target/images/shared /app
COPY deploy/images/jvm-options /app/jvm-options
# Without a locale, Java cannot read arguments and file names that are not ASCII.
ENV PATH=/opt/java/bin:/usr/local/bin:/usr/bin LANG=C.UTF-8
WORKDIR /tmp
ARG VERSION=0.1.0
ARG REVISION=unknown
LABEL org.opencontainers.image.description="Anvil, the S3-compatible object store that you run yourself" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"

# ---- One service -----------------------------------------------------------------------------------------------------

FROM shared AS service
ARG SERVICE
LABEL org.opencontainers.image.title="anvil ${SERVICE}"
COPY target/images/${SERVICE} /app
USER 10001:10001
# Set this argument if the service uses another management port.
ARG MANAGEMENT_PORT=20052
ENV HEALTH_URL=http://127.0.0.1:${MANAGEMENT_PORT}/actuator/health/readiness
HEALTHCHECK --interval=15s --timeout=10s --start-period=3m --start-interval=2s CMD ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:+UseCompactObjectHeaders", "-cp", "/app/*", "dev.anvil.runtime.health.ReadinessProbeCommand"]
ENTRYPOINT ["java", "@/app/jvm-options", "@/app/service-options"]

# ---- All services ----------------------------------------------------------------------------------------------------

FROM ${BASE} AS tool-files
COPY deploy/images/copy-programs /copy-programs
RUN apt-get update && apt-get install -y --no-install-recommends curl libnss-unknown
# The programs that Anvil and PostgreSQL start, curl for health checks that were written for MinIO's image, and a few for
# `docker exec`.
RUN bash /copy-programs /tools sh bash du getconf locale setsid tail timeout true unshare curl \
    cat chmod chown cp df dirname env grep head id ls mkdir mv rm sed seq sleep tar tr wc
# PostgreSQL needs a user with a name. Docker and containerd give none to an id that the operator chooses.
RUN bash /copy-programs /tools libnss_unknown.so.2 \
    && mkdir -p /tools/etc && printf '%s\n' 'hosts: files dns' 'passwd: files unknown' > /tools/etc/nsswitch.conf

FROM shared AS all
ARG RELEASE
COPY --from=tool-files /tools /
COPY ${RELEASE}/postgresql /app/postgresql
COPY target/images/anvil /app
COPY --chmod=755 deploy/images/anvil /usr/local/bin/anvil
COPY --chmod=755 deploy/images/entrypoint ${RELEASE}/app/run-client.sh /app/
COPY --chmod=755 deploy/images/mc /usr/local/bin/mc
USER 10001:10001

# Creates the AOT cache of the JVM, and the databases for ephemeral stores. The cache of the console is not used: it has
# 100 MB, and S3 does not wait for the console.
FROM all AS trained
ARG RELEASE
COPY ${RELEASE}/app/benchmarks.jar /tmp/benchmarks.jar
COPY --chmod=755 standalone/training-run /tmp/training-run
RUN HOME=/tmp /tmp/training-run /tmp/service.aot /tmp/data /app/service.jar /tmp/benchmarks.jar @/app/jvm-options \
    -Danvil.postgresql=/app/postgresql

# Creates the AOT caches of the separate services, which deploy/images/build adds to their layers. A cache records the paths
# and times of the jars. So each service's jar has a name of its own, and gets its final path and time in a separate stage.
FROM all AS service-jars
COPY target/images/*/*-service.jar /app/

FROM service-jars AS trained-services
ARG RELEASE
COPY ${RELEASE}/app/benchmarks.jar /tmp/benchmarks.jar
COPY --chmod=755 deploy/images/train-services /tmp/train-services
RUN HOME=/tmp /tmp/train-services /tmp/benchmarks.jar /tmp/caches

FROM scratch AS service-caches
COPY --from=trained-services /tmp/caches /

# Runs a node by default, which also accepts the variables of MinIO. For other commands: docker exec CONTAINER anvil status.
FROM all AS anvil
LABEL org.opencontainers.image.title="anvil"
COPY --from=trained /tmp/service.aot /tmp/databases.zip /app/
ENV ANVIL_DATA=/data ANVIL_DEFAULT_BIND=0.0.0.0 \
    HEALTH_URL=http://127.0.0.1:20052/actuator/health/readiness
HEALTHCHECK --interval=15s --timeout=10s --start-period=3m --start-interval=500ms CMD curl -fsS -o /dev/null "$HEALTH_URL"
VOLUME /data
EXPOSE 9000 9001
ENTRYPOINT ["/app/entrypoint"]
CMD ["server"]
