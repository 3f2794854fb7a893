package dev.anvil.cli.local;

import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.datafolder.DataFolder;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "status",
        description = "Show whether the store is healthy, its space, and which failures it survives.",
        footer = {"", "Exit code 0 if it is ready, even if it is degraded (see --check), otherwise 1."})
public final class StatusCommand implements Callable<Integer> {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-v", "--verbose"},
            description =
                    "Also list all nodes and drives. For a node on this machine, also its services, background tasks and memory.")
    private boolean verbose;

    @Option(
            names = "--check",
            description = "Exit with 3 if the store has a problem, or its redundancy is not known yet.")
    private boolean check;

    @Option(
            names = "--can-stop",
            arity = "0..1",
            paramLabel = "NODE",
            description =
                    "Only answer whether the cluster serves without the node with this name or id. Without NODE: without this node, or with --endpoint without any one. Exit with 3 if not.")
    private @Nullable String canStop;

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Override
    public Integer call() throws IOException {
        Optional<DataFolder> folder = connection.localFolder();
        InstanceStatus status = folder.isPresent()
                ? new InstanceStatusReader(folder.get()).status()
                : InstanceStatusReader.remote(connection);
        if (canStop != null) {
            StopCheck answer = StopCheck.of(status, canStop);
            output.show(answer, answer::text);
            return answer.canStop() ? 0 : InstanceStatus.NEEDS_ATTENTION;
        }
        output.show(status, () -> status.text(verbose));
        return status.exitCode(check);
    }
}
