package dev.anvil.memorycatalogue;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadEntry;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.UploadQuery;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.PartPage;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.Checksum;
import dev.anvil.runtime.failure.RefusalReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Multipart uploads in memory. */
public final class MemoryUploads implements UploadCatalogue {
    private record StoredPart(Part part, @Nullable BlobLayout blob) {}

    private record Running(NewUpload requested, Upload upload, NavigableMap<Integer, StoredPart> parts) {}

    private final Map<UploadRef, Running> uploads = new LinkedHashMap<>();
    private final Map<UploadRef, CommittedVersion> completed = new HashMap<>();
    private final Set<UploadRef> aborted = new HashSet<>();
    private final MemoryObjects objects;
    private final long minPartBytes;
    private Consumer<UploadRef> beforePart = _ -> {};
    private int next;

    /** @param minPartBytes of every part but the last. S3 demands 5 MiB, which would make tests slow */
    public MemoryUploads(MemoryObjects objects, long minPartBytes) {
        this.objects = objects;
        this.minPartBytes = minPartBytes;
    }

    /** The step runs before each commit of a part and may throw an exception. */
    public void beforePart(Consumer<UploadRef> step) {
        beforePart = step;
    }

    @Override
    public synchronized Upload create(NewUpload requested) {
        var _ = objects.versioning(requested.bucket());
        Upload upload = new Upload(
                new UploadId("upload-" + ++next),
                requested.key(),
                objects.now(),
                requested.initiatedBy(),
                requested.attributes(),
                requested.checksumAlgorithm(),
                requested.fullObjectChecksum());
        uploads.put(
                new UploadRef(requested.bucket(), upload.key(), upload.id()),
                new Running(requested, upload, new TreeMap<>()));
        return upload;
    }

    private Running running(UploadRef ref) {
        return Optional.ofNullable(uploads.get(ref)).orElseThrow(RefusalReason.NO_SUCH_UPLOAD::failure);
    }

    @Override
    public synchronized Upload lookUp(UploadRef upload) {
        return running(upload).upload;
    }

    @Override
    public synchronized Instant commitPart(PartCommit commit) {
        beforePart.accept(commit.upload());
        var _ = objects.versioning(commit.upload().bucket());
        UncommittedContent content = commit.content();
        objects.noteSha256(content);
        Part part = new Part(commit.number(), content.size(), content.etag(), objects.now(), content.checksums());
        running(commit.upload()).parts.put(part.number(), new StoredPart(part, content.blob()));
        return part.modified();
    }

    @Override
    public synchronized PartPage listParts(UploadRef ref, int after, int limit) {
        Running running = running(ref);
        List<Part> found = running.parts.tailMap(after, false).values().stream()
                .map(StoredPart::part)
                .toList();
        return new PartPage(running.upload, found.stream().limit(limit).toList(), found.size() > limit);
    }

    @Override
    public synchronized UploadPage list(UploadQuery query) {
        List<ListingPage.Row<UploadEntry>> rows = uploads.values().stream()
                .filter(running -> running.requested.bucket().equals(query.bucket()))
                .map(running -> row(running.upload))
                .sorted(Comparator.comparing(ListingPage.Row::key, ListingPage.KEY_ORDER))
                .toList();
        ListingPage<UploadEntry> page = ListingPage.of(
                rows,
                new ListingPage.Query(
                        query.prefix(), query.delimiter(), query.keyMarker(), query.uploadMarker(), query.limit()),
                prefix -> prefix);
        return new UploadPage(page.entries(), page.more(), page.nextKey(), page.nextId());
    }

    /** Listings do not contain the lock and the encryption of an upload. */
    private static ListingPage.Row<UploadEntry> row(Upload upload) {
        return new ListingPage.Row<>(
                upload.key().value(),
                upload.id().value(),
                new Upload(
                        upload.id(),
                        upload.key(),
                        upload.initiated(),
                        upload.initiatedBy(),
                        upload.attributes().with(Protection.NONE).with(AttributeChangeTimes.NONE),
                        upload.checksumAlgorithm(),
                        upload.fullObjectChecksum()));
    }

    @Override
    public synchronized CommittedVersion complete(UploadCompletion completion) {
        UploadRef ref = completion.upload();
        var _ = objects.versioning(ref.bucket());
        CommittedVersion committed = completed.computeIfAbsent(ref, _ -> commit(running(ref), completion));
        uploads.remove(ref);
        return committed;
    }

    private CommittedVersion commit(Running running, UploadCompletion completion) {
        List<StoredPart> chosen = choose(running, completion.parts());
        PartChecksums sums =
                new PartChecksums(chosen.stream().map(StoredPart::part).toList());
        List<StoredChecksum> checksums =
                checksum(running.upload, sums, completion).stream().toList();
        List<PartLayout> layouts = new ArrayList<>();
        List<ObjectPart> parts = new ArrayList<>();
        long size = 0;
        for (StoredPart one : chosen) {
            if (one.blob != null) {
                layouts.add(new PartLayout(one.part.number(), size, one.blob));
            }
            parts.add(new ObjectPart(one.part.number(), one.part.size(), one.part.checksums()));
            size += one.part.size();
        }
        if (completion.size().orElse(size) != size) {
            throw RefusalReason.WRONG_SIZE.failure();
        }
        NewUpload requested = running.requested;
        Original original = requested.original();
        if (original != null && completion.originalModified() != null) {
            original = new Original(
                    original.id(), completion.originalModified(), original.restores(), original.lostBlob());
        }
        StoredVersion.Content content = new StoredVersion.Content(size, sums.etag(), checksums, layouts, parts);
        return objects.commit(
                requested.bucket(),
                objects.draft(requested.key(), completion.version(), content, requested.attributes()),
                completion.preconditions().or(requested.preconditions()),
                original);
    }

    private List<StoredPart> choose(Running running, List<CompletedPart> listed) {
        for (int i = 1; i < listed.size(); i++) {
            if (listed.get(i).number() <= listed.get(i - 1).number()) {
                throw RefusalReason.INVALID_PART_ORDER.failure();
            }
        }
        List<StoredPart> chosen = listed.stream()
                .map(part -> Optional.ofNullable(running.parts.get(part.number()))
                        .filter(stored -> matches(stored.part, part))
                        .orElseThrow(RefusalReason.INVALID_PART::failure))
                .toList();
        if (chosen.stream().limit(chosen.size() - 1L).anyMatch(stored -> stored.part.size() < minPartBytes)) {
            throw RefusalReason.PART_TOO_SMALL.failure();
        }
        return chosen;
    }

    private static boolean matches(Part stored, CompletedPart listed) {
        return stored.etag().equals(listed.etag())
                && listed.checksums().stream()
                        .allMatch(expected -> PartChecksums.find(expected.algorithm(), stored.checksums())
                                .orElse(expected)
                                .equals(expected));
    }

    private static Optional<StoredChecksum> checksum(Upload upload, PartChecksums sums, UploadCompletion completion) {
        Checksum.Algorithm algorithm = upload.checksumAlgorithm();
        if (algorithm == null) {
            return sums.combine(Checksum.Algorithm.CRC64NVME, true);
        }
        Optional<StoredChecksum> computed = sums.combine(algorithm, upload.fullObjectChecksum());
        Optional<Checksum> expected = PartChecksums.find(algorithm, completion.checksums());
        if (computed.isPresent()
                && expected.isPresent()
                && !computed.get().checksum().equals(expected.get())) {
            throw RefusalReason.INVALID_CHECKSUM.failure();
        }
        return computed.or(() -> expected.map(StoredChecksum::ofFullObject));
    }

    @Override
    public synchronized void abort(UploadRef upload) {
        if (uploads.remove(upload) == null && !aborted.contains(upload)) {
            throw RefusalReason.NO_SUCH_UPLOAD.failure();
        }
        aborted.add(upload);
    }
}
