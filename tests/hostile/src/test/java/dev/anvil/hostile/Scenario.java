package dev.anvil.hostile;

import static dev.anvil.hostile.Attacker.ANONYMOUS;
import static dev.anvil.hostile.Attacker.SIGNED_IN;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The catalogue of what clients can make the server keep, with the attack on each resource. An attack occupies as much
 * as one client can at the same time, because a limit for one connection or document says nothing about the sum.
 *
 * <p>{@code EntryPointsTest} fails if an entry point of the code is in no scenario. Its names are described in {@link
 * EntryPoints}; a star stands for any characters. A new operation of a known kind therefore needs no change here.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions that create attacks have no state.
enum Scenario {
    // Requests that must be refused without an effect.
    MALFORMED_REQUESTS(ANONYMOUS, "nothing: the request is refused", MalformedRequests::new),
    REPLAYED_REQUESTS(ANONYMOUS, "nothing: the signature is refused", Replays::new),
    REQUEST_FLOOD(
            ANONYMOUS,
            "cached buckets and access keys",
            RequestFlood::new,
            "http S3RequestProcessor",
            "s3 Get*",
            "s3 Head*",
            "s3 List*",
            "s3 Delete*",
            "s3 UntagResource",
            "s3 AbortMultipartUpload",
            "s3 Preflight"),
    CORRUPT_TLS_RECORDS(ANONYMOUS, "nothing: the connection is closed", (target, _) -> new CorruptTlsRecords(target)),
    GOSSIP_DATAGRAMS(
            ANONYMOUS, "state of QUIC connections", (target, _) -> new GossipDatagrams(target), "port QUIC_BIND_ADDR"),

    // Connections, request heads and calls.
    HTTP2_FRAMES(
            ANONYMOUS,
            "state of HTTP/2 streams",
            (target, _) -> new Http2Frames(target),
            "port GRPC_BIND_ADDR",
            "port ANVIL_METADATA_PORT",
            "port ANVIL_STORAGE_PORT",
            "port ANVIL_MEMBERSHIP_PORT"),
    SILENT_CONNECTIONS(
            ANONYMOUS,
            "connections without a request",
            (target, _) -> new HeldConnections(target.httpPorts(), 3 * Many.CONNECTIONS, _ -> "", ""),
            "port HTTP_BIND_ADDR",
            "port ANVIL_CONSOLE_PORT",
            "port *_MANAGEMENT_PORT",
            "http HealthCheckHandler"),
    CONNECTION_FLOOD(ANONYMOUS, "processors for new connections", (target, _) -> new ConnectionFlood(target)),
    HALF_REQUEST_HEADS(
            ANONYMOUS,
            "incomplete request heads",
            (target, _) -> new HeldConnections(
                    target.httpPorts(),
                    2 * Many.CONNECTIONS,
                    _ -> target.head("GET /public/small", "X-Slow: " + "a".repeat(8_000))
                            .strip(),
                    "a")),
    IDLE_HTTP2_CONNECTIONS(
            ANONYMOUS,
            "connections whose clients do not confirm that they are closed",
            (target, _) -> new HeldConnections(
                    target.s3Ports(), 12 * Many.CONNECTIONS, _ -> Http2Frames.PREFACE_AND_SETTINGS, "")),
    PIPELINED_REQUESTS(
            ANONYMOUS,
            "processors and connections for requests that are sent ahead, and whose responses are not read",
            (target, _) -> new HeldConnections(
                    target.s3Ports(),
                    2 * Many.CONNECTIONS,
                    _ -> target.head("GET /ready").repeat(4_000),
                    ""),
            "http HealthCheckHandler"),
    CHEAP_REQUESTS(ANONYMOUS, "processors for requests that need no permit", (target, _) -> new CheapRequests(target)),
    FRAME_FLOOD(ANONYMOUS, "the event loops, with cheap frames of HTTP/2", (target, _) -> new FrameFlood(target)),
    OPEN_CALLS(
            ANONYMOUS,
            "gRPC calls without a token that stay open",
            (target, _) -> new OpenCalls(List.of(target.api())),
            "grpc grpc.*",
            "grpc anvil.join.v1.*",
            "grpc anvil.v1.AuthService"),
    OPEN_INTERNAL_CALLS(
            ANONYMOUS,
            "gRPC calls between services without the cluster secret",
            (target, _) -> new OpenCalls(target.services()),
            "grpc anvil.metadata.v1.*",
            "grpc anvil.storage.v1.*",
            "grpc anvil.rotation.v1.*",
            "grpc anvil.membership.v1.*"),
    SHARD_SOCKETS(
            ANONYMOUS,
            "sockets for long shards without the cluster secret",
            (target, _) -> new ShardSocketProbes(target)),

    // Bodies of requests.
    SLOW_FORM_UPLOADS(
            ANONYMOUS,
            "forms whose policy has not arrived yet",
            (target, _) -> new HeldConnections(
                    target.s3Ports(),
                    Many.REQUESTS,
                    _ -> target.head(
                                    "POST /public",
                                    "Content-Type: multipart/form-data; boundary=b",
                                    "Content-Length: 100000")
                            + "--b\r\nContent-Disposition: form-data; name=\"key\"\r\n\r\n",
                    "a"),
            "s3 PostObject"),
    UNFINISHED_STREAMS(
            ANONYMOUS,
            "data of uploads over HTTP/2 that the gateway has not read",
            (target, _) -> new UnfinishedStreams(target),
            "s3 PostObject"),
    ENDLESS_TRAILERS(ANONYMOUS, "trailing headers of a body", EndlessTrailers::new, "s3 P*Object", "s3 UploadPart"),
    SLOW_UPLOADS(
            SIGNED_IN,
            "buffers of uploads",
            (target, _) -> new HeldConnections(
                    target.s3Ports(),
                    Many.REQUESTS_OF_ONE_USER,
                    _ -> target.credentials().head("PUT", "/public/slow", "", Map.of("content-length", "1000000")),
                    "a"),
            "s3 PutObject",
            "s3 UploadPart"),
    COPIES(
            SIGNED_IN,
            "buffers of copies",
            (target, _) -> new HeldConnections(
                    target.s3Ports(),
                    Many.REQUESTS_OF_ONE_USER,
                    random -> target.credentials()
                            .head(
                                    "PUT",
                                    "/public/copy-" + random.nextInt(4),
                                    "",
                                    Map.of("x-amz-copy-source", "/public/large", "content-length", "0")),
                    ""),
            "s3 CopyObject",
            "s3 UploadPartCopy",
            "s3 RenameObject"),
    REFUSED_PUTS(SIGNED_IN, "data of uploads that are refused", RefusedPuts::new, "s3 PutObject"),
    MANY_GRPC_UPLOADS(
            SIGNED_IN, "chunks of uploads", (target, _) -> new ManyGrpcUploads(target), "grpc anvil.v1.ObjectService"),
    HUGE_DOCUMENTS(
            ANONYMOUS,
            "XML documents while they are read",
            HugeDocuments::new,
            "s3 Put*",
            "s3 Create*",
            "s3 Update*",
            "s3 TagResource",
            "s3 *DeleteObjects",
            "s3 CompleteMultipartUpload",
            "s3 RestoreObject"),
    HUGE_MESSAGES(
            ANONYMOUS,
            "gRPC messages while they are parsed",
            (target, _) -> new HugeMessages(target),
            "grpc grpc.*",
            "grpc anvil.join.v1.*",
            "grpc anvil.v1.AuthService",
            "grpc anvil.v1.BucketService",
            "grpc anvil.v1.HistoryService",
            "grpc anvil.v1.ObjectService",
            "grpc anvil.v1.RequestService",
            "grpc anvil.admin.v1.*"),
    FORMS_OF_APIS(
            ANONYMOUS,
            "forms for IAM and STS, and documents for MinIO's administration API",
            (target, _) -> new HeldConnections(
                    target.s3Ports(), Many.REQUESTS, random -> FormsOfApis.beginning(target, random), "a"),
            "query *",
            "http AwsQueryRequestProcessor",
            "http MinioAdminRequestProcessor"),

    // Responses.
    UNREAD_ANSWERS(
            ANONYMOUS,
            "data of downloads that the client does not read",
            (target, _) ->
                    new HeldConnections(target.s3Ports(), Many.REQUESTS, _ -> target.head("GET /public/large"), ""),
            "s3 GetObject"),
    UNREAD_STREAMS(ANONYMOUS, "the same over HTTP/2", (target, _) -> new UnreadStreams(target), "s3 GetObject"),
    UNREAD_WEBSITES(
            ANONYMOUS,
            "error pages of websites that the client does not read",
            (target, _) -> new HeldConnections(
                    target.s3Ports(),
                    Many.REQUESTS,
                    random -> "GET /" + random.nextInt() + " HTTP/1.1\r\nHost: " + Target.PUBLIC_BUCKET
                            + ".s3-website.localhost\r\n\r\n",
                    ""),
            "http WebsiteRequestProcessor"),
    LARGE_RESPONSES(
            SIGNED_IN,
            "listings, differences, events and histories with the longest keys, which the client does not read",
            (target, _) -> new LargeResponses(target),
            "s3 List*",
            "s3 ReadEvents",
            "s3 *History",
            "grpc anvil.v1.HistoryService",
            "grpc anvil.v1.ObjectService"),
    IDLE_WATCHERS(
            SIGNED_IN,
            "requests that wait for events, and streams of events that the client does not read",
            (target, _) -> new IdleWatchers(target),
            "s3 ReadEvents",
            "s3 ListenBucketNotification",
            "grpc anvil.v1.FeedService"),

    // What remains in caches and queues after the request.
    LARGE_SETTINGS(SIGNED_IN, "cached settings of buckets", LargeSettings::new, "s3 PutBucket*", "s3 PutObjectLock*"),
    LONG_WILDCARDS(SIGNED_IN, "processor time for policies", LongWildcards::new, "s3 PutBucketPolicy"),
    LONG_COMPUTATIONS(
            SIGNED_IN,
            "processors for long documents",
            LongComputations::new,
            "s3 DeleteObjects",
            "s3 CompleteMultipartUpload"),
    SELECT_QUERIES(SIGNED_IN, "rows and processors of queries", SelectQueries::new, "s3 SelectObjectContent"),
    HOSTILE_ARCHIVES(
            SIGNED_IN, "files and headers of archives that are extracted", HostileArchives::new, "s3 PutObject"),
    HISTORY_CALLS(SIGNED_IN, "documents and queries of the history API", HistoryCalls::new, "s3 *History"),
    SLOW_IDENTITY_PROVIDERS(
            ANONYMOUS,
            "sign-ins that wait for an identity provider or directory",
            (target, _) -> new HeldConnections(
                    target.s3Ports(), Many.REQUESTS, random -> FormsOfApis.signIn(target, random), ""),
            "query StsApi"),
    SLOW_EVENT_TARGETS(
            SIGNED_IN,
            "events and versions that a slow webhook, broker or replica does not accept",
            SlowEventTargets::new,
            "s3 PutBucketNotificationConfiguration",
            "grpc anvil.admin.v1.*"),
    CHANGING_REPLICATIONS(
            SIGNED_IN,
            "rules of replications, and versions that are due again",
            ChangingReplications::new,
            "s3 *BucketReplication"),
    DRAIN_PREVIEWS(SIGNED_IN, "scans of blobs", (target, _) -> new DrainPreviews(target), "grpc anvil.admin.v1.*"),

    // The console.
    CONSOLE_FORMS(
            ANONYMOUS,
            "forms of the console that have not arrived completely",
            (target, _) -> new HeldConnections(
                    List.of(target.console()),
                    4 * Many.CONNECTIONS,
                    _ -> ConsoleRequests.post(target, "/sign-in", "", 256 << 10) + "a",
                    ""),
            "console session.SignInController"),
    PREVIEWS(
            SIGNED_IN,
            "previews of documents",
            Previews::new,
            "console object.ObjectPageController",
            "console object.VersionController"),
    UNREAD_ZIP_FILES(
            SIGNED_IN,
            "downloads of the console that the browser does not read",
            (target, _) -> new UnreadZipFiles(target),
            "console object.ZipController",
            "console object.ObjectDownloadController"),
    CONSOLE_PAGES(
            SIGNED_IN,
            "pages of the console, and forms of the maximum size",
            ConsolePages::new,
            "console page.*",
            "console session.*",
            "console bucket.*",
            "console history.*",
            "console object.BulkActionController",
            "console object.FolderListingController",
            "console object.ObjectAttributesController",
            "console object.ObjectPageController",
            "console object.VersionController",
            "console object.UploadController",
            "console iam.*",
            "console admin.*");

    private final Attacker attacker;
    private final String kept;
    private final BiFunction<Target, Violations, Attack> attack;
    private final List<String> entryPoints;

    /** @param kept what the server keeps for the client */
    Scenario(Attacker attacker, String kept, BiFunction<Target, Violations, Attack> attack, String... entryPoints) {
        this.attacker = attacker;
        this.kept = kept;
        this.attack = attack;
        this.entryPoints = List.of(entryPoints);
    }

    Attack against(Target target, Violations violations) {
        return attack.apply(target, violations);
    }

    List<String> entryPoints() {
        return entryPoints;
    }

    /** Returns the name with what is attacked, for the report of the tests. */
    String description() {
        return name() + " (" + attacker.name().toLowerCase(java.util.Locale.ROOT) + ", " + kept + ")";
    }
}
