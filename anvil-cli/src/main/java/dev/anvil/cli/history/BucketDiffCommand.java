package dev.anvil.cli.history;

import dev.anvil.api.v1.DiffRequest;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.argument.PointInTimeConverter;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.model.PointInTime;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two buckets, or two states of one. */
@Command(
        name = "diff",
        description = "List the objects that differ between two buckets, or between two points in time.",
        footer = {
            "",
            "An object that was written again differs, even if its content is the same.",
            "",
            "Examples:",
            "  anvil diff photos photos-test",
            "  anvil diff photos@before-import photos",
            "  anvil diff 'photos@2h ago' photos --prefix 2026/"
        })
public final class BucketDiffCommand implements Callable<Integer> {
    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Parameters(
            index = "0",
            paramLabel = "A[@WHEN]",
            converter = BucketState.Converter.class,
            description = "The first bucket. WHEN is for example " + PointInTimeConverter.FORMS + ".")
    private BucketState first = new BucketState("", "");

    @Parameters(
            index = "1",
            paramLabel = "B[@WHEN]",
            converter = BucketState.Converter.class,
            description = "The second bucket. Objects that only this one has are listed as added.")
    private BucketState second = new BucketState("", "");

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Compare only the objects with this prefix.")
    private String prefix = "";

    @Mixin
    private final DifferenceListMixin differences = new DifferenceListMixin();

    /** @param at empty for the present */
    private record BucketState(String bucket, String at) {
        /** Also accepts the names by which S3 clients read the past. */
        static final class Converter implements ITypeConverter<BucketState> {
            @Override
            public BucketState convert(String text) {
                String[] parts = new BucketNameConverter().convert(text).split("@|" + PointInTime.SEPARATOR, 2);
                return new BucketState(
                        parts[0],
                        parts.length == 1
                                ? ""
                                : new PointInTimeConverter().convert(parts[1]).toString());
            }
        }
    }

    @Override
    public Integer call() {
        return differences.show(
                history,
                server -> DifferencePages.of(
                        server,
                        DiffRequest.newBuilder()
                                .setBucket(first.bucket())
                                .setAt(first.at())
                                .setOtherBucket(second.bucket())
                                .setOtherAt(second.at())
                                .setPrefix(prefix)
                                .build()));
    }
}
