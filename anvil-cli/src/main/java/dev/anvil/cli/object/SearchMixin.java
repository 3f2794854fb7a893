package dev.anvil.cli.object;

import dev.anvil.api.v1.FindFilter;
import dev.anvil.api.v1.FindRequest;
import dev.anvil.api.v1.FindResponse;
import dev.anvil.api.v1.FolderSum;
import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.argument.PointInTimeConverter;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.StatusLine;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.FindFilters;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The arguments that {@code find} and {@code du} share, and the pages of their search. */
final class SearchMixin {
    private static final int MAX_FOLDERS = 100_000;

    @Parameters(
            paramLabel = "BUCKET[/PREFIX]",
            converter = ObjectReference.WithPrefix.class,
            description = "A bucket, a folder, or the beginning of keys.")
    private ObjectReference location = new ObjectReference("", "");

    @Option(
            names = "--name",
            paramLabel = "PATTERN",
            description = "The part of the key after its last slash, with * for any text and ? for one character.")
    private String name = "";

    @Option(names = "--path", paramLabel = "PATTERN", description = "The whole key. Here * also matches slashes.")
    private String path = "";

    @Option(
            names = {"-i", "--ignore-case"},
            description = "Compare the name and the path in any case.")
    private boolean ignoreCase;

    @Option(
            names = "--larger",
            paramLabel = "SIZE",
            converter = SizeConverter.class,
            description = "Only objects that are larger, for example than 10MiB.")
    private @Nullable Long larger;

    @Option(
            names = "--smaller",
            paramLabel = "SIZE",
            converter = SizeConverter.class,
            description = "Only objects that are smaller.")
    private @Nullable Long smaller;

    @Option(
            names = "--newer-than",
            paramLabel = "AGE",
            converter = AgeConverter.class,
            description = "Only objects that were written later, for example 7d or '2026-12-24 18:00'.")
    private @Nullable Instant newerThan;

    @Option(
            names = "--older-than",
            paramLabel = "AGE",
            converter = AgeConverter.class,
            description = "Only objects that were written earlier.")
    private @Nullable Instant olderThan;

    @Option(names = "--tag", paramLabel = "NAME[=VALUE]", description = "Only objects with this tag. Can be repeated.")
    private List<String> tags = new ArrayList<>();

    @Option(
            names = "--metadata",
            paramLabel = "NAME[=VALUE]",
            description = "Only objects with this user metadata. Can be repeated.")
    private List<String> metadata = new ArrayList<>();

    @Option(names = "--content-type", paramLabel = "PATTERN", description = "For example 'image/*'.")
    private String contentType = "";

    @Option(names = "--by", paramLabel = "AUTHOR", description = "The user, access key or role that wrote the object.")
    private String author = "";

    @Option(
            names = "--deleted",
            description = "Search the deleted objects. The age and the author are then those of the deletion.")
    private boolean deleted;

    @Option(
            names = "--at",
            paramLabel = "WHEN",
            converter = PointInTimeConverter.class,
            description = "Search the bucket as it was then, for example " + PointInTimeConverter.FORMS + ".")
    private @Nullable PointInTime at;

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Spec
    private @Nullable CommandSpec spec;

    static final class SizeConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                return FindFilters.size(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    static final class AgeConverter implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            if (new PointInTimeConverter().convert(text) instanceof PointInTime.Time(Instant time)) {
                return time;
            }
            throw new TypeConversionException(
                    "'" + text + "' is not an age: write for example 7d or '2026-12-24 18:00'");
        }
    }

    ObjectReference location() {
        return location;
    }

    ParameterException invalid(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }

    /** Passes one page after the other to the reader, for as long as it returns true. */
    void read(FindRequest.Builder request, CommandOutputMixin output, Predicate<FindResponse> reader)
            throws InterruptedException {
        // S3 clients name the past in this way.
        String[] bucket = location.bucket().split(PointInTime.SEPARATOR, at == null ? 2 : 1);
        request.setBucket(bucket[0])
                .setPrefix(location.key())
                .setAt(bucket.length == 2 ? bucket[1] : Objects.toString(at, ""))
                .setFilter(filter());
        try (GatewayConnection server = connection.open();
                StatusLine status = new StatusLine()) {
            for (long searched = 0; ; ) {
                FindResponse page = SlowDownRetry.call(() -> server.history().find(request.build()));
                status.show("");
                if (page.getRestricted() && request.getPageToken().isEmpty()) {
                    output.remark("Objects that you may not read are left out.");
                }
                if (!reader.test(page) || page.getNextPageToken().isEmpty()) {
                    return;
                }
                searched += page.getSearched();
                status.show("searched " + HumanReadableText.count(searched, "object"));
                request.setPageToken(page.getNextPageToken());
            }
        }
    }

    private FindFilter.Builder filter() {
        // An empty variable in a script must not select all objects.
        for (String option : List.of("--name", "--path", "--content-type", "--by")) {
            if (Objects.requireNonNull(spec)
                    .findOption(option)
                    .originalStringValues()
                    .contains("")) {
                throw invalid(option + " is empty: give a value, or leave the option out");
            }
        }
        FindFilter.Builder filter = FindFilter.newBuilder()
                .setName(name)
                .setPath(path)
                .setIgnoreCase(ignoreCase)
                .setContentType(contentType)
                .setAuthor(author)
                .setDeleted(deleted);
        tags.stream().map(FindFilters::entry).forEach(filter::addTags);
        metadata.stream().map(FindFilters::entry).forEach(filter::addMetadata);
        Optional.ofNullable(larger).ifPresent(filter::setLargerThan);
        Optional.ofNullable(smaller).ifPresent(filter::setSmallerThan);
        Optional.ofNullable(newerThan).ifPresent(time -> filter.setNewerThan(MessageTimes.message(time)));
        Optional.ofNullable(olderThan).ifPresent(time -> filter.setOlderThan(MessageTimes.message(time)));
        return filter;
    }

    /** Returns the sum of the prefix and then those of its folders, each of which includes the folders below it. */
    List<FolderSum> sums(int depth, CommandOutputMixin output) throws InterruptedException {
        String prefix = location.key();
        SortedMap<String, FolderSum.Builder> totals =
                new TreeMap<>(Map.of(prefix, FolderSum.newBuilder().setPrefix(prefix)));
        read(FindRequest.newBuilder().setSumDepth(depth), output, page -> {
            for (FolderSum sum : page.getSumsList()) {
                int end = prefix.length();
                do {
                    FolderSum.Builder total = totals.computeIfAbsent(
                            sum.getPrefix().substring(0, end),
                            folder -> FolderSum.newBuilder().setPrefix(folder));
                    total.setObjects(total.getObjects() + sum.getObjects()).setBytes(total.getBytes() + sum.getBytes());
                    end = sum.getPrefix().indexOf('/', end) + 1;
                } while (end > 0);
            }
            if (totals.size() > MAX_FOLDERS) {
                throw invalid("there are more than " + HumanReadableText.count(MAX_FOLDERS, "folder")
                        + ": choose a smaller --depth or a longer prefix");
            }
            return true;
        });
        return totals.values().stream().map(FolderSum.Builder::build).toList();
    }
}
