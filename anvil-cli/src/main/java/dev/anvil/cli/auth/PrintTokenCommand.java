package dev.anvil.cli.auth;

import dev.anvil.api.v1.GetAccessTokenResponse;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.client.GatewayConnection;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "token", description = "Print an access token for the header `authorization: Bearer TOKEN`.")
final class PrintTokenCommand implements Callable<Integer> {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Option(
            names = "--scope",
            paramLabel = "ACTION|RESOURCE",
            description = "Limit the permissions of the token; can be repeated.")
    private List<String> scopes = List.of();

    private record Issued(String accessToken, long expiresIn) {}

    @Override
    public Integer call() {
        GetAccessTokenResponse token;
        try (GatewayConnection server = connection.open()) {
            token = server.token(scopes);
        }
        output.show(new Issued(token.getAccessToken(), token.getExpiresIn()), token::getAccessToken);
        return 0;
    }
}
