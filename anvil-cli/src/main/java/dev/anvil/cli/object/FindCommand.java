package dev.anvil.cli.object;

import dev.anvil.api.v1.FindRequest;
import dev.anvil.api.v1.FolderSum;
import dev.anvil.api.v1.FoundObject;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.client.MessageTimes;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the objects that match some filters, while the server finds them. */
@Command(
        name = "find",
        description = "Find objects by name, size, age, tag, metadata, content type or author.",
        footer = {
            "",
            "An object must match all filters. With --json, each line is one object.",
            "",
            "Examples:",
            "  anvil find photos --name '*.jpg' --larger 10MiB",
            "  anvil find photos/2026/ --tag status=draft --count",
            "  anvil find photos --deleted --newer-than 2h"
        })
public final class FindCommand implements Callable<Integer> {
    @Mixin
    private final SearchMixin search = new SearchMixin();

    @Option(names = "--count", description = "Print only the number of objects. 'anvil du' adds up their sizes.")
    private boolean count;

    @Option(
            names = {"-l", "--long"},
            description = "Also print the size and the time of each object.")
    private boolean detailed;

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    @Override
    public Integer call() throws InterruptedException {
        if (count) {
            FolderSum total = search.sums(0, output).getFirst();
            output.show(total, () -> Long.toString(total.getObjects()));
        } else {
            search.read(
                    FindRequest.newBuilder(),
                    output,
                    page -> page.getObjectsList().stream()
                            .allMatch(object -> output.showLine(object, () -> line(object))));
        }
        return 0;
    }

    private String line(FoundObject object) {
        String name = search.location().bucket() + "/" + object.getKey();
        return detailed
                ? "%10s  %s  %s"
                        .formatted(
                                new HumanReadableBytes(object.getSize()),
                                HumanReadableText.localTime(MessageTimes.instant(object.getModified())),
                                name)
                : name;
    }
}
