package dev.anvil.metadata.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobSimulation.Step;
import dev.anvil.metadata.multipart.MultipartUploadCompleter;
import dev.anvil.metadata.multipart.MultipartUploadStore;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Gateways that work on the same uploads: they replace parts, and complete and abort uploads concurrently. */
final class Uploaders {
    private static final long PART_BYTES = 5 << 20;
    private static final int PARTS = 3;

    private final SimulationState state;
    private final Writers writers;
    private final List<UploadRef> begun = new ArrayList<>();
    private final Map<UploadRef, CommittedVersion> answers = new HashMap<>();

    Uploaders(SimulationState state, Writers writers) {
        this.state = state;
        this.writers = writers;
    }

    int completed() {
        return answers.size();
    }

    void begin(Deque<Step> rest) {
        ObjectKey key = new ObjectKey(state.key());
        UploadRef upload = new UploadRef(
                state.bucket(),
                key,
                uploads()
                        .create(new NewUpload(state.bucket(), key, ObjectAttributes.NONE, null, false, null, null))
                        .id());
        begun.add(upload);
        part(rest, upload);
        part(rest, upload);
        rest.add(then -> complete(then, upload));
    }

    /** The part may replace another one or arrive after the end of the upload. */
    void part(Deque<Step> rest) {
        any().ifPresent(upload -> part(rest, upload));
    }

    private void part(Deque<Step> rest, UploadRef upload) {
        BlobLayout blob = RegionalCatalogue.blob(PART_BYTES, state.simulatedTime());
        PartCommit commit = new PartCommit(
                upload,
                1 + state.random().nextInt(PARTS),
                new UncommittedContent(PART_BYTES, RegionalCatalogue.etag(blob.blob()), List.of(), blob));
        writers.write(
                rest,
                blob,
                () -> SimulationState.allowRefusal(
                        () -> uploads().commitPart(commit), "NO_SUCH_UPLOAD", "SHARD_TOO_OLD"));
    }

    void complete(Deque<Step> rest) {
        any().ifPresent(upload -> complete(rest, upload));
    }

    /**
     * Completes the upload with its present parts, which may change before the call. All successful calls must return
     * the same answer.
     */
    private void complete(Deque<Step> rest, UploadRef upload) {
        // Also of uploads that are completed already, which the catalogue no longer lists.
        List<CompletedPart> parts = state
                .catalogue()
                .jdbc
                .sql("select part_number, etag from upload_part where bucket_id = ? and upload_id = ? order by 1")
                .params(upload.bucket().value(), upload.id().value())
                .query((row, _) -> new CompletedPart(
                        row.getInt(1), new ETag(RegionalCatalogue.DIGESTS.decryptTag(row.getString(2))), List.of()))
                .list()
                .stream()
                .filter(_ -> state.random().nextInt(4) > 0)
                .toList();
        if (parts.isEmpty()) {
            return;
        }
        UploadCompletion completion = new UploadCompletion(
                upload,
                RegionalCatalogue.versionId(),
                parts,
                WritePreconditions.NONE,
                List.of(),
                OptionalLong.empty(),
                null,
                null);
        Step send = _ -> SimulationState.allowRefusal(() -> send(completion), "NO_SUCH_UPLOAD", "INVALID_PART");
        rest.add(send);
        if (state.random().nextInt(3) == 0) {
            // Simulates a lost answer.
            rest.add(send);
        }
    }

    private void send(UploadCompletion completion) {
        CommittedVersion answer = new MultipartUploadCompleter(
                        state.catalogue().database, RegionalCatalogue.DIGESTS, new BlobSqlParameters(state.rules()))
                .complete(completion);
        CommittedVersion before = answers.putIfAbsent(completion.upload(), answer);
        assertThat(answer).isEqualTo(before == null ? answer : before);
    }

    void abort(Deque<Step> rest) {
        any().ifPresent(upload -> SimulationState.allowRefusal(() -> uploads().abort(upload), "NO_SUCH_UPLOAD"));
    }

    private MultipartUploadStore uploads() {
        return new MultipartUploadStore(
                state.catalogue().database,
                RegionalCatalogue.DIGESTS,
                new BlobSqlParameters(state.rules()),
                InstantSource.system());
    }

    private Optional<UploadRef> any() {
        return begun.isEmpty()
                ? Optional.empty()
                : Optional.of(begun.get(state.random().nextInt(begun.size())));
    }
}
