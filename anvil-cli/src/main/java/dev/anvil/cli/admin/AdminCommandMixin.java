package dev.anvil.cli.admin;

import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.connection.S3Profile;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.client.AdminClient;
import dev.anvil.client.GatewayConnection;
import dev.anvil.model.crypto.LossConfirmation;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/** The options that all commands for administrators have, and their call to the server. */
final class AdminCommandMixin {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    /** One or more calls on the same connection. */
    interface Request<T, X extends Exception> {
        T send(AdminClient server) throws X;
    }

    GatewayConnection connect() {
        return connection.open();
    }

    <T, X extends Exception> T send(Request<T, X> request) throws X {
        try (GatewayConnection server = connect()) {
            return request.send(server.administration());
        }
    }

    /** Returns an empty text if the cluster secret is not known here. */
    String confirmLoss(String subject) {
        return connection
                .clusterSecret()
                .map(secret -> LossConfirmation.withSecret(secret).create(subject, Instant.now()))
                .orElse("");
    }

    /** See {@link ConsentMixin#permits}. */
    boolean permits(ConsentMixin consent, Function<AdminClient, String> loss) {
        return consent.permits(output, () -> send(loss::apply));
    }

    S3Profile s3() {
        return connection.s3();
    }

    /** Sends a request, prints the response and returns the exit code. */
    <T, X extends Exception> int run(Request<T, X> request, Function<T, String> text) throws X {
        return show(send(request), text);
    }

    /** @param name the name of the resource to delete, for the output */
    int delete(String name, Consumer<AdminClient> request, String text) {
        return run(
                server -> {
                    request.accept(server);
                    return Map.of("deleted", name);
                },
                _ -> text);
    }

    <T> int show(T result, Function<T, String> text) {
        output.show(result, () -> text.apply(result));
        return 0;
    }
}
