package dev.anvil.cli.object;

import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.client.GatewayConnection;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import dev.anvil.s3.xml.UrlEncoding;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner.AuthLocation;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;

/** Prints a presigned URL. */
@Command(
        name = "share",
        description = "Print a link with which anyone can download an object for a while.",
        footer = {
            "",
            "The link has your permissions, and ends early if your access key is disabled or your session ends.",
            "",
            "Example:",
            "  anvil share photos/cat.jpg --expires 2h --url https://s3.example.com"
        })
public final class ShareCommand implements Callable<Integer> {
    private static final Duration MAX_VALIDITY = Duration.ofDays(7);
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

    @Parameters(
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The object to share.")
    private ObjectReference object = new ObjectReference("", "");

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            defaultValue = "24h",
            converter = DurationConverter.class,
            description = "How long the link is valid, at most 7d (default: ${DEFAULT-VALUE}).")
    private Duration validity = Duration.ZERO;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "The address at which the recipient reaches S3 (default: that of the server).")
    private @Nullable URI url;

    @Mixin
    private final VersionOption version = new VersionOption();

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    private record Link(String url, Instant expires) {}

    @Override
    public Integer call() {
        if (validity.isZero() || validity.compareTo(MAX_VALIDITY) > 0) {
            throw new CommandFailure("--expires must be between 1s and 7d");
        }
        URI endpoint = url == null ? connection.linkEndpoint() : url;
        if (endpoint.getHost() == null
                || !String.valueOf(endpoint.getScheme()).matches("https?")
                || endpoint.getPath().length() > 1) {
            throw new CommandFailure(
                    "'" + endpoint + "' is not an address of S3: write for example https://s3.example.com");
        }
        ObjectInfo entry;
        try (GatewayConnection server = connection.open()) {
            entry = new ObjectFinder(server.objects())
                    .find(TransferLocation.Remote.of(object), version.id())
                    .entry();
        }
        Link link = new Link(presign(endpoint, entry.getRegion()), Instant.now().plus(validity));
        output.show(link, link::url);
        output.remark("valid until " + HumanReadableText.localTime(link.expires())
                + (LOOPBACK.contains(endpoint.getHost())
                        ? ", and only on this machine; --url sets another address"
                        : ""));
        return 0;
    }

    /** Uses the signer alone, because {@code S3Presigner} would load most of the SDK. */
    private String presign(URI endpoint, String region) {
        SdkHttpRequest.Builder get = SdkHttpRequest.builder()
                .method(SdkHttpMethod.GET)
                .uri(endpoint)
                // Browsers send the host in lower case.
                .host(endpoint.getHost().toLowerCase(Locale.ROOT))
                .encodedPath("/" + UrlEncoding.encodePath(object.toString()));
        if (!version.id().isEmpty()) {
            get.putRawQueryParameter("versionId", version.id());
        }
        SignedRequest signed = AwsV4HttpSigner.create()
                .sign(request -> request.identity(connection.s3().credentials())
                        .request(get.build())
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                        .putProperty(AwsV4HttpSigner.AUTH_LOCATION, AuthLocation.QUERY_STRING)
                        .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, validity)
                        .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false));
        return signed.request().getUri().toString();
    }
}
