package dev.anvil.cli.object;

import dev.anvil.api.v1.FolderSum;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.cli.output.TextStyle;
import dev.anvil.model.HumanReadableBytes;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Adds up the sizes of objects by folder. */
@Command(
        name = "du",
        description = "Show the size and the number of objects in each folder.",
        footer = {
            "",
            "Earlier versions and incomplete uploads are not counted.",
            "",
            "Examples:",
            "  anvil du photos",
            "  anvil du photos --depth 2 --older-than 90d"
        })
public final class FolderSizesCommand implements Callable<Integer> {
    private static final int MAX_DEPTH = 1_024;

    @Mixin
    private final SearchMixin search = new SearchMixin();

    @Option(
            names = {"-d", "--depth"},
            paramLabel = "N",
            defaultValue = "1",
            description = "The levels of folders to show, or 0 for only the total (default: ${DEFAULT-VALUE}).")
    private int depth;

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    private record Sizes(long objects, long bytes, List<FolderSum> folders) {}

    @Override
    public Integer call() throws InterruptedException {
        if (depth < 0 || depth > MAX_DEPTH) {
            throw search.invalid("--depth is " + depth + ": choose a number from 0 to " + MAX_DEPTH);
        }
        // If the name of a folder lacks its slash, the first level is that folder itself.
        boolean lacksSlash = !search.location().toString().endsWith("/");
        List<FolderSum> sums = search.sums(depth > 0 && lacksSlash ? depth + 1 : depth, output);
        Sizes sizes = new Sizes(sums.getFirst().getObjects(), sums.getFirst().getBytes(), sums.subList(1, sums.size()));
        output.show(sizes, () -> {
            Table table = new Table("SIZE", "OBJECTS", "FOLDER");
            for (FolderSum folder : sizes.folders()) {
                table.row(
                        new HumanReadableBytes(folder.getBytes()),
                        folder.getObjects(),
                        TextStyle.FOLDER.cell(folder.getPrefix()));
            }
            return table.row(new HumanReadableBytes(sizes.bytes()), sizes.objects(), "total")
                    .render();
        });
        return 0;
    }
}
