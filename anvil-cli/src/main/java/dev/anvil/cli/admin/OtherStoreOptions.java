package dev.anvil.cli.admin;

import dev.anvil.cli.output.Terminal;
import dev.anvil.model.CommandFailure;
import java.net.URI;
import picocli.CommandLine.Option;

/** The address and the key of a bucket in another store. */
final class OtherStoreOptions {
    static final String SECRET = "REPLICATION_SECRET_KEY";

    @Option(
            names = "--to",
            paramLabel = "URL",
            required = true,
            description = "The S3 endpoint of the other store, followed by /BUCKET if the name there differs."
                    + " The bucket is created if it does not exist.")
    URI url = URI.create("");

    @Option(
            names = "--access-key",
            paramLabel = "ID",
            required = true,
            description = "An access key of the other store with all permissions for the bucket and its objects.")
    String accessKey = "";

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description = "The region of the other store (default: ${DEFAULT-VALUE}).")
    String region = "us-east-1";

    static String readSecret() {
        String fromEnvironment = System.getenv(SECRET);
        if (fromEnvironment != null && !fromEnvironment.isBlank()) {
            return fromEnvironment;
        }
        String input = Terminal.askSecret("Secret key: ").orElse("");
        if (input.isEmpty()) {
            throw new CommandFailure("the secret key is missing: enter it when asked, or set " + SECRET);
        }
        return input;
    }
}
