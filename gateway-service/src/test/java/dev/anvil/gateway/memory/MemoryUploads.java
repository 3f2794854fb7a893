package dev.anvil.gateway.memory;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.WritePreconditions;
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
import dev.anvil.model.BucketId;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.runtime.failure.ServiceFailure;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Multipart uploads in memory. */
public final class MemoryUploads implements UploadCatalogue {
    private record Running(
            BucketId bucket,
            Upload upload,
            NavigableMap<Integer, PartCommit> parts,
            WritePreconditions preconditions) {}

    private final Map<UploadId, Running> uploads = new LinkedHashMap<>();
    private final MemoryObjects objects;
    private final InstantSource clock;
    private Consumer<UploadRef> beforePart = _ -> {};
    private int next;

    public MemoryUploads(MemoryObjects objects, InstantSource clock) {
        this.objects = objects;
        this.clock = clock;
    }

    /** The step runs before each commit of a part and may throw an exception. */
    public void beforePart(Consumer<UploadRef> step) {
        beforePart = step;
    }

    @Override
    public Upload create(NewUpload requested) {
        Upload upload = new Upload(
                new UploadId("upload-" + ++next),
                requested.key(),
                clock.instant(),
                requested.initiatedBy(),
                requested.attributes(),
                requested.checksumAlgorithm(),
                requested.fullObjectChecksum());
        uploads.put(upload.id(), new Running(requested.bucket(), upload, new TreeMap<>(), requested.preconditions()));
        return upload;
    }

    private Running running(UploadRef ref) {
        Running running = uploads.get(ref.id());
        if (running == null
                || !running.bucket.equals(ref.bucket())
                || !running.upload.key().equals(ref.key())) {
            throw new ServiceFailure(ServiceFailure.Kind.NOT_FOUND, "NO_SUCH_UPLOAD", "no upload " + ref.id());
        }
        return running;
    }

    @Override
    public Upload lookUp(UploadRef upload) {
        return running(upload).upload;
    }

    @Override
    public Instant commitPart(PartCommit commit) {
        beforePart.accept(commit.upload());
        running(commit.upload()).parts.put(commit.number(), commit);
        return clock.instant();
    }

    @Override
    public PartPage listParts(UploadRef ref, int after, int limit) {
        Running running = running(ref);
        List<Part> found = running.parts.tailMap(after, false).values().stream()
                .map(commit -> new Part(
                        commit.number(),
                        commit.content().size(),
                        commit.content().etag(),
                        clock.instant(),
                        commit.content().checksums()))
                .toList();
        return new PartPage(running.upload, found.stream().limit(limit).toList(), found.size() > limit);
    }

    @Override
    public UploadPage list(UploadQuery query) {
        List<UploadEntry> found = new ArrayList<>();
        uploads.values().stream()
                .filter(running -> running.bucket.equals(query.bucket()))
                .forEach(running -> found.add(running.upload));
        return new UploadPage(found, false, "", "");
    }

    @Override
    public CommittedVersion complete(UploadCompletion completion) {
        Running running = running(completion.upload());
        List<PartLayout> layouts = new ArrayList<>();
        MessageDigest digest = md5();
        long offset = 0;
        for (CompletedPart part : completion.parts()) {
            PartCommit commit = running.parts.get(part.number());
            if (commit == null || !commit.content().etag().equals(part.etag())) {
                throw new ServiceFailure(ServiceFailure.Kind.INVALID, "INVALID_PART", "part " + part.number());
            }
            digest.update(HexFormat.of().parseHex(part.etag().value()));
            layouts.add(new PartLayout(
                    part.number(),
                    offset,
                    Objects.requireNonNull(commit.content().blob())));
            offset += commit.content().size();
        }
        long size = offset;
        if (completion.size().stream().anyMatch(requested -> requested != size)) {
            throw new ServiceFailure(ServiceFailure.Kind.INVALID, "WRONG_SIZE", "the parts have " + size + " bytes");
        }
        String etag = HexFormat.of().formatHex(digest.digest()) + "-" + layouts.size();
        ObjectVersion version = new ObjectVersion(
                completion.upload().key(),
                completion.version(),
                true,
                offset,
                new ETag(etag),
                clock.instant(),
                completion.checksums(),
                running.upload.attributes(),
                layouts,
                ObjectBlobOffsets.NONE,
                layouts.size());
        CommittedVersion committed =
                objects.add(running.bucket, version, completion.preconditions().or(running.preconditions));
        uploads.remove(completion.upload().id());
        objects.remember(
                committed.version(),
                completion.parts().stream()
                        .map(part -> Objects.requireNonNull(running.parts.get(part.number())))
                        .map(part -> new ObjectPart(
                                part.number(),
                                part.content().size(),
                                part.content().checksums()))
                        .toList());
        return committed;
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void abort(UploadRef upload) {
        uploads.remove(running(upload).upload.id());
    }
}
