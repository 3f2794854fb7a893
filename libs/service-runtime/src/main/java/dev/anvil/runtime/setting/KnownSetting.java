package dev.anvil.runtime.setting;

import static dev.anvil.runtime.setting.KnownSetting.Kind.LOCAL;
import static dev.anvil.runtime.setting.KnownSetting.Kind.LOCAL_SECRET;
import static dev.anvil.runtime.setting.KnownSetting.Kind.SHARED;
import static dev.anvil.runtime.setting.KnownSetting.Kind.SHARED_SECRET;
import static dev.anvil.runtime.setting.KnownSetting.Kind.VARIABLE;
import static dev.anvil.runtime.setting.KnownSetting.Section.ADDRESSES;
import static dev.anvil.runtime.setting.KnownSetting.Section.ALERTS;
import static dev.anvil.runtime.setting.KnownSetting.Section.BACKUPS;
import static dev.anvil.runtime.setting.KnownSetting.Section.CACHES;
import static dev.anvil.runtime.setting.KnownSetting.Section.CONSOLE;
import static dev.anvil.runtime.setting.KnownSetting.Section.DATABASES;
import static dev.anvil.runtime.setting.KnownSetting.Section.DRIVES;
import static dev.anvil.runtime.setting.KnownSetting.Section.GATEWAY;
import static dev.anvil.runtime.setting.KnownSetting.Section.JVM;
import static dev.anvil.runtime.setting.KnownSetting.Section.LIMITS;
import static dev.anvil.runtime.setting.KnownSetting.Section.LOGS;
import static dev.anvil.runtime.setting.KnownSetting.Section.NODES;
import static dev.anvil.runtime.setting.KnownSetting.Section.SECRETS;
import static dev.anvil.runtime.setting.KnownSetting.Section.SIGN_IN;
import static dev.anvil.runtime.setting.KnownSetting.Section.TASKS;
import static dev.anvil.runtime.setting.KnownSetting.Section.TLS;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every setting of a service or a node, with its description in Markdown. {@code SettingsReferenceTest} generates the
 * reference from this table, and compares it with the variables that the code names; {@code SettingRecordsTest}
 * compares it with the records to which Spring binds them. A 0 in a name stands for any number.
 */
public enum KnownSetting {
    ANVIL_CLUSTER_SECRET(SECRETS, "all", LOCAL_SECRET, "", """
            Authenticates the services to each other. At least 16 characters, the same in every process of a
            cluster""", "CLUSTER_SECRET"),
    ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED(SECRETS, "all", LOCAL_SECRET, "", """
            Further cluster secrets that are accepted during a [rotation](rotation.md), separated by commas"""),
    ANVIL_SECRET_ENCRYPTION_KEY(SECRETS, "M G U", LOCAL_SECRET, "", """
            64 hex digits. Encrypts client secrets in the global database, and the keys of encrypted objects.
            The metadata service does not start with another key than the database was created with. A gateway
            without it refuses to encrypt objects with keys of its own"""),
    ANVIL_SECRET_DECRYPTION_KEYS(SECRETS, "M G U", LOCAL_SECRET, "", """
            Former encryption keys, separated by commas. They only decrypt, while the key is [being
            changed](rotation.md)"""),
    ANVIL_KMS_KEYS(SECRETS, "G U", SHARED, "", """
            Names of the keys that clients may use with `aws:kms` (SSE-KMS), separated by commas. If empty, any
            name is valid, and its key is created at the first use ([ADR
            8](../adr/0008-the-gateway-encrypts-objects.md))"""),
    ANVIL_KMS_DEFAULT_KEY(SECRETS, "G U", SHARED, "`aws/s3`", """
            The key for `aws:kms` requests that do not name one. If set to an empty value, such requests are
            refused"""),
    ANVIL_VAULT_ADDRESS(SECRETS, "G M U", SHARED, "", """
            The URL of [OpenBao or Vault](vault.md), which then protects the keys"""),
    ANVIL_VAULT_TOKEN(SECRETS, "G M U", SHARED_SECRET, "", "The token for OpenBao or Vault"),
    ANVIL_VAULT_TOKEN_FILE(SECRETS, "G M U", SHARED, "", """
            A file with the token instead, which is read for each request"""),
    ANVIL_VAULT_KEY(SECRETS, "G M U", SHARED, "`anvil`", "The name of the key in the transit engine"),
    ANVIL_VAULT_MOUNT(SECRETS, "G M U", SHARED, "`transit`", """
            The path of the transit engine, preceded by its namespace if it has one"""),
    ANVIL_VAULT_CA(SECRETS, "G M U", SHARED, "", """
            A PEM file with authorities to trust for OpenBao or Vault, in addition to those of Java"""),
    JWT_SECRET(SECRETS, "G U", LOCAL_SECRET, "", """
            Signs access tokens. At least 32 characters, the same in every gateway"""),
    JWT_SECRET_ALSO_ACCEPTED(SECRETS, "G U", LOCAL_SECRET, "", """
            The former `JWT_SECRET`, while it is being changed: its tokens are still accepted"""),
    ANVIL_ADMIN_CLIENT_ID(SECRETS, "M U", LOCAL, "", """
            The access key of the first administrator, which is created at the first start. Later changes have
            no effect; [rotate it](rotation.md) instead. If it is not set, `anvil admin bootstrap` creates
            an administrator with a new one. `anvil up` does so automatically"""),
    ANVIL_ADMIN_CLIENT_SECRET(SECRETS, "M U", LOCAL_SECRET, "", "The secret of that access key"),

    GLOBAL_DATABASE_URL(DATABASES, "M U", LOCAL_SECRET, "", """
            `postgres://USER:PASSWORD@HOST:PORT/DATABASE`, one database for all regions. Special characters in
            the password are URL-encoded. For a primary with standbys, list every `HOST:PORT`, separated by
            commas ([failover](backup.md#when-postgresqls-primary-is-lost))"""),
    REGIONAL_DATABASE_URL(DATABASES, "M U", LOCAL_SECRET, "", """
            The same for the region's own database. With `anvil up`, set both URLs or neither; without them it
            starts its own PostgreSQL"""),
    ANVIL_EXTERNAL_DATABASES(DATABASES, "U", LOCAL, "", """
            Anvil sets it when the databases are on another server, so that the node does not start with empty
            ones if their URLs are lost"""),
    ANVIL_DATABASE_POOL_SIZE(DATABASES, "M U", LOCAL, "`16`", """
            Connections to each database, 2 to 256. A single node with the included PostgreSQL and more than 16 cores
            has one for each core, up to 64"""),
    ANVIL_DATABASE_HEALTH_CHECK_TIMEOUT(DATABASES, "M U", LOCAL, "`3s`", """
            If `select 1` takes longer, requests are refused with 503 without a query"""),

    ANVIL_BACKUP_TO(BACKUPS, "U", LOCAL, "", """
            An existing folder, or `https://HOST/BUCKET/PREFIX`. `off` ends the schedule. Only nodes with the
            role `metadata` create backups""", "--backup-to"),
    ANVIL_BACKUP_EVERY(BACKUPS, "M U", LOCAL, "U: `1d`", """
            The time between backups, at least `1m`. A metadata service creates none, but reports when those of your
            scheduler are overdue"""),
    ANVIL_BACKUP_KEEP(BACKUPS, "U", LOCAL, "`7`", "The number of backups that the schedule leaves in its place"),
    ANVIL_BACKUP_CATALOGUE_ONLY(BACKUPS, "U", LOCAL, "`false`", """
            `true` leaves the [content of the objects](backup.md#backups-of-the-catalogue-alone) out"""),
    ANVIL_BACKUP_ACCESS_KEY(BACKUPS, "M U", LOCAL, "", """
            The key for the bucket, with [these permissions](backup.md#destination-and-schedule). Metadata services
            only read with it"""),
    ANVIL_BACKUP_SECRET_KEY(BACKUPS, "M U", LOCAL_SECRET, "", "The secret of that key"),
    ANVIL_BACKUP_REGION(BACKUPS, "M U", LOCAL, "`us-east-1`", "The region of the bucket"),
    ANVIL_BACKUP_CA(BACKUPS, "M U", LOCAL, "", """
            A PEM file with further authorities for the certificate of the other store"""),
    ANVIL_BACKUP_AS_OF(BACKUPS, "U", VARIABLE, "", """
            A time such as `2027-01-31T18:00:00Z`. A restore then ignores all later writes to a bucket with
            [object lock](backup.md#object-lock)"""),

    REGION(ADDRESSES, "G M B W U", LOCAL, "required; U: `us-east-1`", """
            The name of the region. With `us-east-1` and no further region, [clients may name any
            region](regions.md#the-region-that-clients-name)""", "--region"),
    HTTP_BIND_ADDR(ADDRESSES, "G U", LOCAL, "`0.0.0.0:9000`; U: `127.0.0.1:9000`", """
            S3 only. With [HTTPS](https.md), `anvil up` listens on all interfaces by default, and with a domain
            on port 443""", "--s3"),
    API_LISTEN_ADDR(ADDRESSES, "G U", LOCAL, "`0.0.0.0:50051`; U: `127.0.0.1:50051`", """
            gRPC and S3 on one port""", "GRPC_BIND_ADDR", "--api"),
    ANVIL_ADMIN_BIND_ADDR(ADDRESSES, "G U", LOCAL, "", """
            A second address like that of the API. If it is set, it is the only one that serves
            [the admin APIs](security.md#ports)"""),
    ANVIL_DEFAULT_BIND(ADDRESSES, "U", LOCAL, "`127.0.0.1`", """
            The host on which S3, the API and the console listen unless their addresses are set. The image sets
            it to `0.0.0.0`"""),
    PUBLIC_API_ADDR(ADDRESSES, "G S B U", LOCAL, "", """
            `HOST:PORT` at which others reach the service, if it differs from the address on which it listens. A
            storage node or membership service that runs alone needs the second name, and takes port 0 for its
            own port""", "PUBLIC_GRPC_ADDR"),
    METADATA_ADDRS(ADDRESSES, "G W U", LOCAL, "", """
            One or more `HOST:PORT` of metadata services, separated by commas. Calls are distributed over them. With
            a host name, those that have registered with the membership service are used too"""),
    MEMBERSHIP_ADDRS(ADDRESSES, "G M S W U", LOCAL, "", """
            The same for membership services. One is used; the others replace it if it fails. A metadata service
            also works without them, but is then not listed among the nodes"""),
    ANVIL_S3_DOMAIN(ADDRESSES, "G U", SHARED, "`localhost`", """
            The domain for virtual-host style requests, for example `s3.example.com`. With the default,
            `http://photos.localhost:9000` works on a laptop"""),
    ANVIL_WEBSITE_DOMAIN(ADDRESSES, "G U", SHARED, "U: `s3-website.localhost`", """
            The domain for [static websites](websites.md), for example `example-sites.net`. It must not contain
            `ANVIL_S3_DOMAIN`. Empty: no websites are served"""),
    ANVIL_ZONE(ADDRESSES, "G M S B W U", LOCAL, "", """
            The failure domain of this process. The shards of a blob are spread over zones"""),
    ANVIL_METADATA_BIND(ADDRESSES, "M", LOCAL, "`0.0.0.0`", "The address on which the metadata service listens"),
    ANVIL_METADATA_PORT(ADDRESSES, "M", LOCAL, "`50061`", "The port of the metadata service"),
    ANVIL_METADATA_MANAGEMENT_PORT(ADDRESSES, "M", LOCAL, "`20062`", """
            The port for health checks and metrics of the metadata service"""),
    ANVIL_STORAGE_BIND(ADDRESSES, "S", LOCAL, "`0.0.0.0`", """
            The address on which the storage node listens. `anvil up` uses the address of the gossip socket
            instead"""),
    ANVIL_STORAGE_PORT(ADDRESSES, "S U", LOCAL, "`50071`", """
            The port of the storage node. With `anvil up` on a loopback address: any free port"""),
    ANVIL_STORAGE_MANAGEMENT_PORT(ADDRESSES, "S", LOCAL, "`20072`", """
            The port for health checks and metrics of the storage node"""),
    ANVIL_MEMBERSHIP_BIND(ADDRESSES, "B", LOCAL, "`0.0.0.0`", "The address on which the membership service listens"),
    ANVIL_MEMBERSHIP_PORT(ADDRESSES, "B", LOCAL, "`50081`", "The port of the membership service"),
    ANVIL_MEMBERSHIP_PUBLIC_ADDR(ADDRESSES, "B", LOCAL, "", "Replaces `PUBLIC_GRPC_ADDR` for the membership service"),
    ANVIL_MEMBERSHIP_MANAGEMENT_PORT(ADDRESSES, "B", LOCAL, "`20082`", """
            The port for health checks and metrics of the membership service"""),
    ANVIL_GC_WORKER_BIND(ADDRESSES, "W", LOCAL, "`0.0.0.0`", "The address on which the worker listens"),
    ANVIL_GC_WORKER_MANAGEMENT_PORT(ADDRESSES, "W", LOCAL, "`20092`", """
            The port for health checks and metrics of the worker"""),
    ANVIL_GATEWAY_MANAGEMENT_BIND(ADDRESSES, "G", LOCAL, "`0.0.0.0`", """
            The address for health checks and metrics of the gateway"""),
    ANVIL_GATEWAY_MANAGEMENT_PORT(ADDRESSES, "G", LOCAL, "`20052`", """
            The port for health checks and metrics of the gateway"""),
    ANVIL_BUCKETS(ADDRESSES, "U", LOCAL, "", """
            Buckets that are created at the start if they do not exist, separated by commas.
            `website:public-read` lets everyone read the objects, and `:public-list` also list them""", "--buckets"),
    ANVIL_SEED(ADDRESSES, "U", LOCAL, "", """
            A folder whose subfolders are [loaded as buckets](testcontainers.md#fill-the-store) before the store is
            ready. Only the first successful start with it does so""", "--seed"),
    ANVIL_APPLY(ADDRESSES, "U", LOCAL, "", """
            A file with buckets, users and policies that every start [applies](apply.md)"""),
    ANVIL_APPLY_ALLOW(ADDRESSES, "U", LOCAL, "", """
            The variables, files and folders from which that file may [read secrets](apply.md#secrets)"""),
    MANAGEMENT_BIND_ADDR(ADDRESSES, "U", LOCAL, "`127.0.0.1:20052`", """
            The management port of all services of the process. If the default port is taken, a node without a
            gateway uses any free port""", "--management"),

    CONSOLE_BIND_ADDR(CONSOLE, "U", LOCAL, "`127.0.0.1:9001`", """
            The address of the console, or `off`. If the default port is taken, any free port is used""", "--console"),
    ANVIL_CONSOLE_BIND(CONSOLE, "C", LOCAL, "`0.0.0.0`", "The address on which the console listens"),
    ANVIL_CONSOLE_PORT(CONSOLE, "C", LOCAL, "`9001`", "The port of the console"),
    ANVIL_CONSOLE_S3_ENDPOINT(CONSOLE, "C", LOCAL, "`http://127.0.0.1:9000`", "The URL of the gateways' S3 port"),
    ANVIL_CONSOLE_API_ENDPOINT(CONSOLE, "C", LOCAL, "`http://127.0.0.1:50051`", "The URL of the gateways' gRPC API"),
    ANVIL_CONSOLE_CA(CONSOLE, "C", LOCAL, "", """
            A PEM file with authorities to trust for the gateways' certificates, in addition to those of Java"""),
    ANVIL_CONSOLE_PUBLIC_S3_ENDPOINT(CONSOLE, "C U", SHARED, "", "Like `ANVIL_PUBLIC_URL`, but for the console only"),
    ANVIL_CONSOLE_GRAFANA(CONSOLE, "C U", SHARED, "", """
            The URL of a Grafana with the [dashboards](monitoring.md). The overview then links to it"""),
    ANVIL_CONSOLE_SESSION_KEY(CONSOLE, "C U", SHARED_SECRET, "derived from `ANVIL_CLUSTER_SECRET`", """
            64 hex digits. Encrypts the session cookies; the same in all replicas. A new key signs everybody out"""),
    ANVIL_CONSOLE_SESSION_LIFETIME(CONSOLE, "C U", SHARED, "`12h`", "How long a sign-in is valid, 1m to 30d"),

    ANVIL_TLS_CERTIFICATE(TLS, "G C U", LOCAL, "", """
            A PEM file with the certificate for [HTTPS](https.md) and its chain""", "--tls-certificate"),
    ANVIL_TLS_KEY(TLS, "G C U", LOCAL, "", "A PEM file with the key of `ANVIL_TLS_CERTIFICATE`", "--tls-key"),
    ANVIL_TLS_DOMAIN(TLS, "U", LOCAL, "", """
            Host names, separated by commas, for which the node obtains and renews
            a certificate by ACME""", "--domain"),
    ANVIL_ACME_DIRECTORY(TLS, "U", LOCAL, "Let's Encrypt", "The URL of the directory of the certificate authority"),
    ANVIL_ACME_CA(TLS, "U", LOCAL, "", "A PEM file with further authorities to trust for that URL"),
    ANVIL_ACME_BIND_ADDR(TLS, "U", LOCAL, "`0.0.0.0:80`", "Where the node answers the challenges of the authority"),
    ANVIL_PUBLIC_URL(TLS, "C U", LOCAL, "from the certificate", """
            The URL at which people reach S3. Shared links and shown commands contain it""", "--public-url"),
    ANVIL_CLUSTER_TLS(TLS, "all", LOCAL, "`true`; U: `false` if all its addresses are on loopback", """
            Services use mutual TLS with each other. Set it to `false` on all of them if a service mesh encrypts their
            traffic. Nodes with `ANVIL_NETWORK` or `ANVIL_CLUSTER_TLS_CERTIFICATE` always use TLS"""),
    ANVIL_CLUSTER_TLS_CERTIFICATE(TLS, "all", LOCAL, "derived from the cluster secret", """
            A PEM file with the certificate for TLS between services"""),
    ANVIL_CLUSTER_TLS_KEY(TLS, "all", LOCAL, "", "A PEM file with the key of `ANVIL_CLUSTER_TLS_CERTIFICATE`"),
    ANVIL_CLUSTER_TLS_CA(TLS, "all", LOCAL, "", """
            A PEM file with the authority that has signed the certificates of all services"""),

    ANVIL_ADMIN_API(GATEWAY, "G U", LOCAL, "`false`; U: `true`", "Serves the admin API on the API port"),
    ANVIL_REPLICATION_CONCURRENCY(GATEWAY, "G U", LOCAL, "`16`", """
            How many versions a gateway copies [to each other site](replication.md) at the same time, 0 to 100. 0:
            other gateways do it"""),
    ANVIL_REPLICATION_CA(GATEWAY, "G U", LOCAL, "", """
            A PEM file with authorities to trust for other sites, in addition to those of Java"""),
    ANVIL_EVENTS_WEBHOOKS_0_NAME(GATEWAY, "G U", SHARED, "", """
            The name of a webhook for [events](notifications.md); further ones have the numbers 1, 2 and so on"""),
    ANVIL_EVENTS_WEBHOOKS_0_URL(GATEWAY, "G U", SHARED_SECRET, "", "The URL of the webhook"),
    ANVIL_EVENTS_WEBHOOKS_0_TOKEN(GATEWAY, "G U", SHARED_SECRET, "", """
            Is sent to the webhook as `Authorization: Bearer TOKEN`"""),
    ANVIL_EVENTS_WEBHOOKS_0_TENANTS(GATEWAY, "G U", SHARED, "", """
            The tenants that may use the webhook, separated by commas, or `*`. If it is not set, only `default` may"""),
    ANVIL_ALLOWED_LOCAL_HOSTS(GATEWAY, "G U", SHARED, "", """
            Hosts with a [local address](security.md#addresses-that-are-set-through-the-api) that administrators
            may use for webhooks, replication, regions and sign-in, separated by commas"""),
    ANVIL_EVENTS_CA(GATEWAY, "G U", LOCAL, "", """
            A PEM file with authorities to trust for webhooks and brokers, in addition to those of Java"""),
    ANVIL_FORWARD_TO_REGIONS(GATEWAY, "G U", SHARED, "`true` if `JWT_SECRET` is set", """
            `true`: requests for a bucket of another region are forwarded to that region. `false`: the client is
            redirected ([regions](regions.md#what-a-client-sees))"""),
    ANVIL_SIGV2(GATEWAY, "G U", SHARED, "`true`", """
            `false`: only signature version 4 is accepted. boto3 and the AWS CLI still use version 2 for
            presigned URLs in `us-east-1` ([signatures](security.md#signatures))"""),
    ANVIL_TRUSTED_PROXIES(GATEWAY, "G C U", SHARED, "", """
            Addresses and ranges of your proxies, separated by commas, for example `127.0.0.1,10.0.0.0/8`.
            `X-Forwarded-For` and `X-Forwarded-Proto` are read only if they come from there
            ([proxies](../../deploy/proxy/README.md))"""),
    ANVIL_CODER(GATEWAY, "G W U", LOCAL, "`AUTO`", """
            The implementation of erasure coding. `AUTO` chooses the fastest that works on this machine.
            `ISA_L` and `JAVA` select one, and the start fails if it does not work. The results are
            identical"""),
    ANVIL_SHARD_SOCKETS(GATEWAY, "G W U", LOCAL, "`true`", """
            Whether long shards use [plain connections](../adr/0078-long-shards-use-sockets.md) to the ports of
            the storage nodes, which need less processor time. With `false`, all traffic between the services is
            gRPC"""),

    ANVIL_MAX_REQUESTS(LIMITS, "G U", LOCAL, "`0`", """
            Concurrent requests, S3 and gRPC together. `0`: as many as the heap allows, at least 16 ([The
            JVM](#the-jvm)). An upload by gRPC counts as three. Further requests wait for up to ten seconds, then
            get `SlowDown`"""),
    ANVIL_USER_REQUESTS_PER_SECOND(LIMITS, "G U", SHARED, "`0`", """
            Requests per second of one user, at each gateway. `0`: no limit"""),
    ANVIL_MAX_CONNECTIONS(LIMITS, "G U", LOCAL, "`0`", """
            Connections with HTTP/1.1, on both ports. `0`: as many as the memory and the limit of open files allow
            ([The JVM](#the-jvm)). At the limit, a
            new connection displaces an idle or unfinished one"""),
    ANVIL_CLIENT_SILENCE(LIMITS, "G U", SHARED, "`60s`", """
            From `1s` to `10m`. The connection is closed if the client sends nothing for this time after
            connecting or in the middle of a request. The request head must be complete within the same time"""),
    ANVIL_CLIENT_MIN_RATE(LIMITS, "G U", SHARED, "`1000`", """
            The minimum rate in bytes per second at which a client must send a body or receive a response. A
            client may be behind it by `ANVIL_CLIENT_SILENCE`. A download from the S3 port may pause while there is
            room. `0`: no limit"""),

    ANVIL_GATEWAY_CACHE_FRESH(CACHES, "G U", SHARED, "`1s`", "The maximum age of cached credentials and buckets"),
    ANVIL_GATEWAY_CACHE_OUTAGE(CACHES, "G U", SHARED, "`15m`", """
            The same while the metadata service cannot be reached"""),
    ANVIL_SHARED_CACHE_URL(CACHES, "G U", LOCAL_SECRET, "", """
            Redis, in which gateways share credentials and buckets:
            `redis://[USER:PASSWORD@]HOST:PORT[/DATABASE]`, or `rediss://` for TLS. If empty, each gateway has
            its own cache only ([ADR 16](../adr/0016-requests-share-statements-and-lookups.md))"""),
    ANVIL_SHARED_CACHE_FRESH(CACHES, "G U", LOCAL, "`500ms`", """
            The maximum age of an entry in Redis, from `10ms` to `1m`"""),
    ANVIL_SHARED_CACHE_CA(CACHES, "G U", LOCAL, "the authorities that Java trusts", """
            With `rediss://`: a PEM file with the authority of Redis' certificate, which must name the host of
            the URL. Gateways have no client certificate, so Redis needs `tls-auth-clients no`. If the
            certificate is not accepted, the gateway logs it and continues without the shared cache"""),

    ANVIL_IDENTITY_CA(SIGN_IN, "G U", LOCAL, "", """
            A PEM file with authorities to trust for identity providers, in addition to those of Java"""),
    ANVIL_IDENTITY_PLAINTEXT_HOSTS(SIGN_IN, "G U", SHARED, "", """
            Hosts of identity providers and LDAP servers that may be reached without TLS, separated by commas.
            LDAP servers on the same machine need no TLS. OpenID Connect providers of accounts can be on the
            machine of the gateway only if their host is listed here"""),
    ANVIL_IDENTITY_PROVIDERS_0_ISSUER(SIGN_IN, "G U", SHARED, "", """
            The URL of a [provider](single-sign-on.md#configuration) with which people sign in; further ones
            have the numbers 1, 2 and so on"""),
    ANVIL_IDENTITY_PROVIDERS_0_NAME(SIGN_IN, "G U", SHARED, "the issuer", "The name of the provider that people see"),
    ANVIL_IDENTITY_PROVIDERS_0_CLIENT(SIGN_IN, "G U", SHARED, "", "The client id for the console and `anvil login`"),
    ANVIL_IDENTITY_PROVIDERS_0_SECRET(SIGN_IN, "C U", SHARED_SECRET, "", "The client secret for the console"),
    ANVIL_IDENTITY_PROVIDERS_0_SCOPES(SIGN_IN, "G U", SHARED, "`openid profile email`", "The requested scopes"),
    ANVIL_IDENTITY_PROVIDERS_0_CLAIM(SIGN_IN, "G U", SHARED, "`groups`", "The claim with the groups of a person"),
    ANVIL_IDENTITY_PROVIDERS_0_ROLES(SIGN_IN, "G U", SHARED, "", "The roles for these groups"),
    ANVIL_IDENTITY_PROVIDERS_0_ADMINS(SIGN_IN, "G U", SHARED, "", "The groups that administer the installation"),
    ANVIL_IDENTITY_LDAP_URL(SIGN_IN, "G U", SHARED, "", """
            An [LDAP directory](single-sign-on.md#ldap-and-active-directory) with which people sign in"""),
    ANVIL_IDENTITY_LDAP_BIND_DN(SIGN_IN, "G U", SHARED, "", """
            The account that searches for people, or a template for their DNs with `{}`"""),
    ANVIL_IDENTITY_LDAP_BIND_PASSWORD(SIGN_IN, "G U", SHARED_SECRET, "", "The password of that account"),
    ANVIL_IDENTITY_LDAP_USER_BASE(SIGN_IN, "G U", SHARED, "", "The DN below which people are found"),
    ANVIL_IDENTITY_LDAP_USER_FILTER(SIGN_IN, "G U", SHARED, "`(uid={})`", "Finds a person by name"),
    ANVIL_IDENTITY_LDAP_GROUP_BASE(SIGN_IN, "G U", SHARED, "", """
            The DN below which groups are found. Without it, they are read from the attribute `memberOf`"""),
    ANVIL_IDENTITY_LDAP_GROUP_FILTER(SIGN_IN, "G U", SHARED, "`(member={})`", "Finds the groups of a person"),
    ANVIL_IDENTITY_LDAP_ROLES(SIGN_IN, "G U", SHARED, "", "The roles for the DNs of groups"),
    ANVIL_IDENTITY_LDAP_ADMINS(SIGN_IN, "G U", SHARED, "", "The DNs of groups that administer the installation"),
    ANVIL_IDENTITY_ANY_AUDIENCE(SIGN_IN, "G U", SHARED, "`false`", """
            `true`: an OpenID Connect provider without client ids accepts tokens for any audience, as in Ceph.
            The trust policies of roles must then check the audience"""),

    ANVIL_NETWORK(NODES, "U", LOCAL, "the host of `PUBLIC_ADDRS`, or else this machine only", """
            The IP address or name at which other machines reach the node. The addresses to listen on and to
            announce follow from it, and connections between nodes use TLS""", "--network"),
    ANVIL_INVITE_FROM_CONSOLE(NODES, "U", LOCAL, "`false`", """
            Super-administrators can [invite nodes](scaling.md#joining-a-cluster) in the console and by the API.
            An invitation gives access to the secrets of the cluster"""),
    CLUSTER_LISTEN_ADDR(
            NODES,
            "B U",
            LOCAL,
            "`/ip4/0.0.0.0/udp/7443/quic-v1`; U: `/ip4/127.0.0.1/udp/7443/quic-v1`",
            """
            The multiaddress of the gossip socket. If the default port is taken, `anvil up` uses any free port""",
            "QUIC_BIND_ADDR",
            "--cluster"),
    PUBLIC_CLUSTER_ADDRS(NODES, "B U", LOCAL, "", """
            Multiaddresses at which other peers reach this one, separated by commas, if they differ from the
            address on which it listens""", "PUBLIC_ADDRS"),
    BOOTSTRAP_ADDRS(NODES, "B U", LOCAL, "", """
            Multiaddresses of peers to join, separated by commas. `dns4` names are resolved for every
            connection attempt"""),
    ENABLE_MDNS(NODES, "B U", LOCAL, "`true`", """
            Finds peers in the local network. With `anvil up` the default is `false` if gossip listens on a
            loopback address"""),
    ANVIL_CATALOGUE_ADDRS(NODES, "U", LOCAL, "set by `anvil join`", """
            The `HOST:PORT` (port 50051) of nodes that share the included PostgreSQL, separated by commas. A
            node without a catalogue asks them for it. New nodes with the same list and the same secrets need no
            invitation: the first in the list creates the catalogue when all others have answered that they have
            none. Each `HOST` must be the `--network` of its node"""),
    INIT_CLUSTER(NODES, "B U", LOCAL, "`false`", """
            `true` on the first node of a new cluster, which then does not wait for other peers""", "--init-cluster"),
    ANVIL_MEMBERSHIP_DATA(NODES, "B", LOCAL, "`./anvil-membership`", """
            The folder with the peer's key, which is its identity. With `anvil up`: `DIR/membership`"""),
    ANVIL_NODE_NAME(NODES, "B S G M W U", LOCAL, "the name of the machine", """
            The name of the node in `anvil admin nodes list`, `anvil status` and the console. Commands accept it
            instead of the id""", "CLUSTER_NODE_NAME"),
    ANVIL_ROLES(NODES, "U", LOCAL, "all", """
            The services to run: some of `gateway`, `metadata`, `storage`, `membership`, `worker`""", "--roles"),
    ANVIL_GOSSIP_EVERY(NODES, "B U", SHARED, "`1s`", """
            The interval of gossip. With more than 32 peers it is that of pings, and heartbeats are [less
            frequent](../adr/0009-membership-by-gossip.md)"""),
    ANVIL_SUSPECT_AFTER(NODES, "B U", SHARED, "`3s`", "The time without a heartbeat until a node is suspect"),
    ANVIL_DOWN_AFTER(NODES, "B U", SHARED, "`10s`", "The time without a heartbeat until a node is down"),
    ANVIL_PRUNE_AFTER(NODES, "B U", SHARED, "`10m`", "The time without a heartbeat until a node is forgotten or lost"),
    ANVIL_CLOCK_TOLERANCE(NODES, "B U", SHARED, "`1m`", "The maximum difference between the clocks of two peers"),

    ANVIL_STORAGE_DRIVES(DRIVES, "S", LOCAL, "", """
            The folders of the drives, separated by commas. A new node creates them. Later a missing folder, or
            an empty one that had a disk of its own, means that a disk is not mounted, as does a mount point of
            `/etc/fstab` without its disk. Its drive is not started"""),
    ANVIL_STORAGE_DRIVES_ROOT(DRIVES, "S", LOCAL, "", """
            The alternative to a list: a folder that contains the drives `drive-1`, `drive-2` ..."""),
    ANVIL_STORAGE_DRIVE_COUNT(DRIVES, "S", LOCAL, "`6`", "The number of drives below `ANVIL_STORAGE_DRIVES_ROOT`"),
    ANVIL_DATA(DRIVES, "U", VARIABLE, "`./anvil-data`", "The [data folder](one-process.md#the-data-folder)", "--data"),
    ANVIL_DRIVES(DRIVES, "U", LOCAL, "`6`", """
            The folders of the [drives](drives.md), separated by commas or as a pattern such as `/mnt/d{1...6}`;
            or a number of folders below `DIR/drives`""", "--drives"),
    ANVIL_STORAGE_ADOPT_DRIVES(DRIVES, "S U", LOCAL, "`false`", """
            `true`: takes over drives that belonged to another node"""),
    ANVIL_STORAGE_INDEXES(DRIVES, "S U", LOCAL, "the data folder if it is on an SSD and the drive rotates", """
            An existing folder [on an SSD](hardware.md#an-ssd-beside-the-disks) for the indexes of all drives.
            `off`: each drive keeps its own"""),
    ANVIL_STORAGE_RESERVE(DRIVES, "S U", LOCAL, "`256MB`", """
            Free space that writes leave on each file system. Drives on one file system share it. Compaction
            uses it for one drive at a time, and leaves a quarter to other processes, such as PostgreSQL. With
            segments of more than `64MB` it is at least two segments. It is also at least 0.2 % of a drive, up to
            `2GB`"""),
    ANVIL_STORAGE_SEGMENT_SIZE(DRIVES, "S U", LOCAL, "`64MB`; `128MB` for drives from 4 TiB, `256MB` from 8 TiB", """
            The size of a segment file"""),
    ANVIL_STORAGE_DIRECT_WRITES(DRIVES, "S U", LOCAL, "`true`", """
            Large writes bypass the page cache, if the file system supports it ([ADR
            5](../adr/0005-drives-store-a-log-of-segments.md))"""),
    ANVIL_STORAGE_OPEN_SHARD_LIMIT(DRIVES, "S U", LOCAL, "`1h`", "The age at which an unfinished shard is deleted"),
    ANVIL_STORAGE_SCRUB_EVERY(DRIVES, "S U", LOCAL, "`7d`", """
            The pause between two [scrubs](drives.md#background-work) of a drive. `0`: no scrub"""),

    ANVIL_HISTORY_RETENTION(TASKS, "M U", SHARED, "`24h`", """
            How long buckets keep deleted and overwritten objects, unless they have a setting of their own. With
            `0s` they are removed within seconds"""),
    ANVIL_RECLAIM_DELAY(TASKS, "M U", SHARED, "`30s`", """
            The time between the end of a version's history and the deletion of its content, for requests that
            are still reading it. It starts again while a gateway continues to read"""),
    ANVIL_COMMIT_AGE(TASKS, "M U", SHARED, "`24h`", """
            The maximum age of a shard that a commit may refer to ([protocol](../PROTOCOL.md))"""),
    ANVIL_SWEEP_AGE(TASKS, "M U", SHARED, "`48h`", """
            The age at which a shard without a reference is garbage. Must be longer than `ANVIL_COMMIT_AGE`"""),
    ANVIL_WORKER_CONCURRENCY(TASKS, "W U", LOCAL, "`16`", """
            Concurrent tasks. At most half of them are drains, expirations or sweeps, and one more rebalances.
            Up to 64 reclaims, or repairs of small blobs, that are executed together count as one"""),
    ANVIL_LIFECYCLE_EVERY(TASKS, "W U", SHARED, "`24h`", """
            The interval at which the lifecycle rules of a bucket are evaluated. Like all intervals of a day or more,
            it ends in the [daily window](hardware.md#letting-disks-sleep)"""),
    ANVIL_LIFECYCLE_DAY(TASKS, "W U", SHARED, "`24h`", """
            The length of a day in lifecycle rules. Shorten it for tests only; with the default, days end at
            midnight UTC"""),
    ANVIL_SWEEP_EVERY(TASKS, "W U", SHARED, "`24h`", "The interval of the sweep for garbage"),
    ANVIL_SWEEP_MAX_SHARE(TASKS, "W U", SHARED, "`0.01`", """
            A sweep deletes nothing if the catalogue does not know a larger share of a drive's old shards ([ADR
            22](../adr/0022-a-sweep-stops-for-old-shards.md))"""),
    ANVIL_AUDIT_EVERY(TASKS, "W U", SHARED, "`24h`", """
            The interval at which the drives are asked whether they still have all their shards. They are also
            asked when one starts or returns. `0`: only after a restore. The repair of lost drives does not
            depend on it"""),
    ANVIL_AUDIT_ASK_EVERY(TASKS, "W U", SHARED, "`10s`", """
            The interval at which drives are asked for damaged shards. `0`: never"""),
    ANVIL_REBALANCE_EVERY(TASKS, "W U", SHARED, "`24h`", """
            The interval at which [rebalancing](scaling.md#existing-objects) checks recent objects, and a thirtieth of
            the others, if the drives have not changed. `0` starts no passes"""),
    ANVIL_REBALANCE_SETTLE(TASKS, "W U", SHARED, "`1m`", "How long the drives must be unchanged before a pass starts"),
    ANVIL_REBALANCE_DIFFERENCE(TASKS, "W U", SHARED, "`0.02`", """
            By how much of their capacity the contents of two disks may differ"""),
    ANVIL_REBALANCE_CONCURRENCY(TASKS, "W U", LOCAL, "`8`", "Large blobs that a worker drains or rebalances at a time"),
    ANVIL_DRIVE_ABSENCE(TASKS, "W U", SHARED, "`30m`", """
            How long a drive may be missing or failed before its shards are repaired on other drives. Those of a
            [replaced drive](drives.md#replacing-a-dead-disk) are repaired at once"""),

    ANVIL_ALERT_URL(ALERTS, "G U", SHARED_SECRET, "", """
            A webhook or mail server that is [told of problems](alerts.md#receivers-in-settings), besides those
            of `anvil alerts add`"""),
    ANVIL_ALERT_FORMAT(ALERTS, "G U", SHARED, "from the URL", "`slack`, `ntfy`, `alertmanager` or `heartbeat`"),
    ANVIL_ALERT_TOKEN(ALERTS, "G U", SHARED_SECRET, "", "A bearer token for the webhook"),
    ANVIL_ALERT_USER(ALERTS, "G U", SHARED, "", "The user for the webhook or the mail server"),
    ANVIL_ALERT_PASSWORD(ALERTS, "G U", SHARED_SECRET, "", "The password of that user"),
    ANVIL_ALERT_TO(ALERTS, "G U", SHARED, "", "The recipients of mails, separated by commas"),
    ANVIL_ALERT_FROM(ALERTS, "G U", SHARED, "", """
            The sender of mails; by default the user, or else the first recipient"""),
    ANVIL_ALERT_DELAY(ALERTS, "G U", SHARED, "`2m`", """
            How long a problem must last before it is reported, and be absent before its end is"""),
    ANVIL_ALERT_CA(ALERTS, "G U", LOCAL, "", """
            A PEM file with authorities to trust for receivers of alerts, in addition to those of Java"""),

    ANVIL_SHUTDOWN_DELAY(LOGS, "all", SHARED, "`0s`", """
            At most `20s`. When a service is stopped, it reports "not ready" for this time before it closes its
            ports. Use the time that your load balancer needs to notice, usually 5 to 10 seconds"""),
    ANVIL_LOG_FORMAT(LOGS, "all", SHARED, "", """
            If empty, logs are plain text. `logstash`, `ecs` or `gelf`: one JSON document per line"""),
    ANVIL_LOG_LEVEL(LOGS, "all", SHARED, "`info`", """
            `error`, `warn`, `info`, `debug` or `trace`. Above `info`, requests are not logged. Libraries never
            log below `info`, because they would log secrets"""),
    RUST_LOG(LOGS, "all", LOCAL, "", """
            The same, if `ANVIL_LOG_LEVEL` is not set. Of a list, `anvil=LEVEL` or `LEVEL` is used"""),
    ANVIL_TRACING_ENDPOINT(LOGS, "all", SHARED, "", """
            The URL of a collector for [traces](monitoring.md#traces) (OTLP over HTTP). If empty, there are none"""),
    ANVIL_TRACING_SAMPLE(LOGS, "all", SHARED, "`0.01`", "The fraction of requests that are traced"),

    ANVIL_MEMORY(JVM, "U", LOCAL, "that of the machine or container", """
            The [memory that Anvil divides](#memory) among requests, indexes and PostgreSQL, such as `4GiB` or
            `1536MiB`. The minimum is `1GiB`"""),
    ANVIL_JAVA_OPTS(JVM, "U", LOCAL, "", """
            Options of the JVM. They take precedence over the sizes and the garbage collector that Anvil chooses"""),
    ANVIL_CONSOLE_JAVA_OPTS(JVM, "U", LOCAL, "", """
            Options of the console's JVM. They take precedence over the defaults `-Xmx128m
            -XX:MaxDirectMemorySize=32m -XX:+UseSerialGC`"""),
    JDK_JAVA_OPTIONS(JVM, "all", VARIABLE, "", """
            Options for services that run alone, and in containers. Every JVM reads this variable"""),
    ANVIL_TRAINING_RUN(JVM, "U", VARIABLE, "", """
            In a clone, a training run that makes later starts faster follows the first start in the background.
            `wait` runs it before that start, and `false` skips it"""),
    ANVIL_BUILD(JVM, "U", VARIABLE, "", """
            In a checkout, `false` uses the jars of the last build, although the sources have changed. `./anvil
            test` sets it""");

    /** The tables of the reference. */
    public enum Section {
        SECRETS,
        DATABASES,
        BACKUPS,
        ADDRESSES,
        CONSOLE,
        TLS,
        GATEWAY,
        LIMITS,
        CACHES,
        SIGN_IN,
        NODES,
        DRIVES,
        TASKS,
        ALERTS,
        LOGS,
        JVM
    }

    enum Kind {
        /** May differ between nodes. */
        LOCAL,
        LOCAL_SECRET,
        /** Is usually the same on all nodes, so a joining node copies it. */
        SHARED,
        SHARED_SECRET,
        /** Is needed before the file of settings is read. */
        VARIABLE
    }

    static final Pattern INDEX = Pattern.compile("_[0-9]+_");

    private static final String HIDDEN = "(hidden)";
    private static final Pattern PASSWORD = Pattern.compile("(?i)(?<=://)[^/\\s]*(?=@)|(?<=password=)\\S+");
    private static final Map<String, KnownSetting> BY_NAME = Stream.of(values())
            .flatMap(setting -> setting.names().stream().map(name -> Map.entry(name, setting)))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private final Section section;
    private final String services;
    private final Kind kind;
    private final String defaultValue;
    private final String meaning;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> otherNames;

    /**
     * @param services the letters of the processes that read it, as the reference explains them
     * @param otherNames variables with the same meaning, and the option of {@code anvil up}
     */
    KnownSetting(
            Section section, String services, Kind kind, String defaultValue, String meaning, String... otherNames) {
        this.section = section;
        this.services = services;
        this.kind = kind;
        this.defaultValue = defaultValue;
        this.meaning = meaning;
        this.otherNames = List.of(otherNames);
    }

    public static Optional<KnownSetting> named(String name) {
        return Optional.ofNullable(BY_NAME.get(INDEX.matcher(name).replaceFirst("_0_")));
    }

    /** Returns the name and all others with the same meaning. */
    public static List<String> synonyms(String name) {
        KnownSetting setting = BY_NAME.get(name);
        return setting == null ? List.of(name) : setting.names();
    }

    /** Returns the value as it may be printed. An unknown name may be that of a misspelt secret. */
    public static String masked(String name, String value) {
        return named(name).map(KnownSetting::isSecret).orElse(true)
                ? HIDDEN
                : PASSWORD.matcher(value).replaceAll(HIDDEN);
    }

    public List<String> names() {
        return Stream.concat(Stream.of(name()), otherNames.stream().filter(name -> !name.startsWith("--")))
                .toList();
    }

    public Optional<String> option() {
        return otherNames.stream().filter(name -> name.startsWith("--")).findFirst();
    }

    public Section section() {
        return section;
    }

    public String services() {
        return services;
    }

    public String defaultValue() {
        return defaultValue;
    }

    public String meaning() {
        return meaning.replace('\n', ' ');
    }

    public boolean appliesToUp() {
        return services.equals("all") || services.contains("U");
    }

    public boolean isSecret() {
        return kind == LOCAL_SECRET || kind == SHARED_SECRET;
    }

    public boolean isShared() {
        return kind == SHARED || kind == SHARED_SECRET;
    }

    public boolean isOnlyAVariable() {
        return kind == VARIABLE;
    }
}
