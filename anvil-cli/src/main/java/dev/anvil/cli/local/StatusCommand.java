package dev.anvil.cli.local;

import dev.anvil.cli.output.CommandOutputMixin;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "status",
        description = "Show whether the store on this machine is healthy, its space, and which failures it survives.",
        footer = {"", "Exit code 0 if it is ready, even if it is degraded (see --check), otherwise 1."})
public final class StatusCommand implements Callable<Integer> {
    @Mixin
    private final DataFolderOption data = new DataFolderOption();

    @Option(
            names = {"-v", "--verbose"},
            description = "Also list all nodes and drives, and the services, background tasks and memory of this node.")
    private boolean verbose;

    @Option(
            names = "--check",
            description = "Exit with 3 if the store has a problem, or its redundancy is not known yet.")
    private boolean check;

    @Option(
            names = "--can-stop",
            description = "Only answer whether the cluster serves without this node. Exit with 3 if not.")
    private boolean canStop;

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Override
    public Integer call() throws IOException {
        InstanceStatus status = new InstanceStatusReader(data.folder()).status();
        if (canStop) {
            StopCheck answer = StopCheck.of(status);
            output.show(answer, answer::text);
            return answer.canStop() ? 0 : InstanceStatus.NEEDS_ATTENTION;
        }
        output.show(status, () -> status.text(verbose));
        return status.exitCode(check);
    }
}
