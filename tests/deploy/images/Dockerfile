# Debian's packages in place of the images that the compose files and the chart take from Docker Hub.
FROM localhost/anvil-test/debian AS servers
RUN apt-get update \
    && RUNLEVEL=1 DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends haproxy postgresql redis-server \
    && ln -s /usr/lib/postgresql/*/bin/* /usr/local/bin/

FROM servers AS postgres
COPY --chmod=755 postgres /usr/local/bin/start-postgres
# The chart names the id that this user has in the official image.
RUN usermod --non-unique --uid 999 postgres && chown -R postgres /var/lib/postgresql /var/run/postgresql/
USER postgres
STOPSIGNAL SIGINT
ENTRYPOINT ["start-postgres"]

FROM servers AS redis

FROM servers AS haproxy
CMD ["haproxy", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]

FROM servers AS caddy
RUN RUNLEVEL=1 apt-get install -y --no-install-recommends caddy
CMD ["caddy", "run", "--config", "/etc/caddy/Caddyfile"]

FROM servers AS aws-cli
RUN apt-get install -y --no-install-recommends awscli

# The first process of each pod of Kubernetes.
FROM servers AS pause
RUN apt-get install -y --no-install-recommends catatonit
ENTRYPOINT ["catatonit", "-P"]
