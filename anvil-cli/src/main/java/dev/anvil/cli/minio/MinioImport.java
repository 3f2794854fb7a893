package dev.anvil.cli.minio;

import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.ImportIdentityRequest;
import dev.anvil.cli.connection.S3Profile;
import dev.anvil.cli.minio.S3Store.RefusedException;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminClient;
import dev.anvil.client.IamCalls;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.Bucket;

/**
 * Copies users, buckets and objects from MinIO, which is only read. Everything is compared each time, so it can be
 * interrupted and repeated; a repetition copies what has changed.
 */
public final class MinioImport implements AutoCloseable {
    /** What the command does with the buckets. */
    public enum Mode {
        /** Copies the differences. Applications may change objects in MinIO meanwhile. */
        COPY,
        /** Also imports buckets again that are in use in Anvil, and deletes objects that exist only there. */
        AGAIN,
        /** Copies the last differences and ends the import, if nothing is missing. */
        FINISH,
        /** Ends the import also if something is missing. */
        FINISH_WITHOUT_MISSING,
        /** Copies new objects from Anvil to MinIO. */
        BACK
    }

    /**
     * What a run has copied, and what is left.
     *
     * @param users null if they were not copied
     * @param removedInMinio users, access keys and permissions that only Anvil has
     * @param problems settings and buckets that could not be copied
     */
    public record Result(
            IdentityImport.@Nullable Result users,
            List<ImportProgress.Result> buckets,
            List<String> removedInMinio,
            List<String> problems) {
        /** Returns whether the buckets contain the same versions in both stores. */
        boolean isEqual() {
            return buckets.stream().allMatch(bucket -> bucket.missing() == 0);
        }

        /** Returns whether everything was copied. */
        public boolean isComplete() {
            return isEqual()
                    && problems.isEmpty()
                    && (users == null || users.problems().isEmpty());
        }

        /** Returns the result for people, with the next step. */
        public String text(Mode mode) {
            StringBuilder text = new StringBuilder();
            if (users != null) {
                text.append("policies %d, users %d, groups %d, access keys %d\n\n"
                        .formatted(users.policies(), users.users(), users.groups(), users.accessKeys()));
            }
            if (!buckets.isEmpty()) {
                Table table = new Table("BUCKET", "VERSIONS", "COPIED", "DELETED", "MISSING");
                buckets.forEach(bucket -> table.row(
                        bucket.bucket(), bucket.versions(), bucket.copied(), bucket.deleted(), bucket.missing()));
                text.append(table.render());
            }
            list(
                    text,
                    "Not needed in Anvil, whose administrators have a role",
                    users == null ? List.of() : users.leftOut());
            list(
                    text,
                    "Not copied",
                    Stream.concat(users == null ? Stream.of() : users.problems().stream(), problems.stream())
                            .toList());
            list(
                    text,
                    "Not in MinIO, but valid in Anvil. If they were removed in MinIO, remove them here",
                    removedInMinio);
            buckets.forEach(bucket -> list(text, "Missing in " + bucket.bucket(), bucket.problems()));
            return text.append('\n').append(nextStep(mode)).toString();
        }

        private static void list(StringBuilder text, String title, List<String> lines) {
            if (!lines.isEmpty()) {
                text.append('\n')
                        .append(title)
                        .append(":\n  ")
                        .append(String.join(
                                "\n  ",
                                lines.stream().map(HumanReadableText::escaped).toList()))
                        .append('\n');
            }
        }

        private String nextStep(Mode mode) {
            return switch (mode) {
                case COPY, AGAIN ->
                    buckets.isEmpty()
                            ? "Nothing was copied."
                            : "Repeat the command to copy what has changed since. To switch, stop the applications and"
                                    + " repeat it with --finish.";
                case FINISH ->
                    isEqual()
                            ? "All versions in these buckets are in Anvil. Stop MinIO, and let applications use Anvil."
                            : "The import is not finished, because versions are missing. Repeat the command, or accept"
                                    + " their loss with --finish --without-missing.";
                case FINISH_WITHOUT_MISSING ->
                    "The import is finished. Stop MinIO, and let the applications use Anvil.";
                case BACK -> "Versions that were deleted in Anvil still exist in MinIO.";
            };
        }
    }

    private final S3Store minio;
    private final String rootUser;
    private final String rootSecret;
    private final S3Store anvil;
    private final int concurrency;
    private final Consumer<String> log;
    private final List<String> problems = new ArrayList<>();

    /**
     * Creates the clients of both stores.
     *
     * @param minio with the credentials of MinIO's root user
     * @param concurrency the number of objects that are copied at the same time
     * @param log receives lines about the progress
     */
    public MinioImport(S3Profile minio, S3Profile anvil, int concurrency, Consumer<String> log) {
        // A copy can ask for tags while its download is open, and the listing needs a connection too.
        int connections = 2 * concurrency + 1;
        this.minio = new S3Store(minio, connections);
        this.rootUser = minio.accessKey();
        this.rootSecret = minio.secretKey();
        this.anvil = new S3Store(anvil, connections);
        this.concurrency = concurrency;
        this.log = log;
    }

    /**
     * Compares both stores and copies the differences.
     *
     * @param only the buckets to import; empty for all
     * @param drives folders of MinIO in which to search for objects that it does not list
     */
    public Result run(Mode mode, List<String> only, List<Path> drives, String tenant, AdminClient server)
            throws IOException, InterruptedException {
        List<String> buckets = buckets(mode == Mode.BACK ? anvil : minio);
        if (!buckets.containsAll(only)) {
            throw new CommandFailure("there is no bucket with one of the names " + only + ", but " + buckets);
        }
        List<String> selected = only.isEmpty() ? buckets : only;
        if (mode == Mode.BACK) {
            return copyBack(selected);
        }
        if (only.isEmpty()) {
            reportBucketsThatOnlyAnvilHas(buckets);
        }
        return importAll(mode, selected, drives, tenant, server);
    }

    private static List<String> buckets(S3Store store) {
        return store.client().listBuckets().buckets().stream().map(Bucket::name).toList();
    }

    /** They are not deleted, because they may come from another MinIO. */
    private void reportBucketsThatOnlyAnvilHas(List<String> ofMinio) {
        Set<String> known = Set.copyOf(ofMinio);
        for (String bucket : buckets(anvil)) {
            if (!known.contains(bucket) && new BucketSettingsImport(minio, anvil, bucket, problems).isMarked()) {
                problems.add("bucket " + bucket + ": it was imported, but MinIO no longer has it. Delete it in Anvil,"
                        + " or remove its tag " + BucketSettingsImport.MARK + " to keep it");
            }
        }
    }

    private Result importAll(Mode mode, List<String> buckets, List<Path> drives, String tenant, AdminClient server)
            throws IOException, InterruptedException {
        // Fails before anything is changed if the address is not that of MinIO, for example that of Anvil itself.
        MinioIdentities identities = identities();
        List<BucketSettingsImport> prepared = new ArrayList<>();
        List<ImportProgress.Result> results = new ArrayList<>();
        List<String> selected = new ArrayList<>();
        for (String bucket : buckets) {
            BucketSettingsImport settings = new BucketSettingsImport(minio, anvil, bucket, problems);
            try {
                if (settings.prepare(mode == Mode.AGAIN)) {
                    prepared.add(settings);
                    selected.add(bucket);
                } else {
                    problems.add("bucket " + bucket + ": it is in use in Anvil, so nothing was changed. If applications"
                            + " still use MinIO, import it with --again --bucket " + bucket + ", which deletes objects"
                            + " that exist only in Anvil");
                }
            } catch (RefusedException e) {
                // For example, another tenant has a bucket with this name.
                problems.add("bucket " + bucket + ": " + e.getMessage());
            }
        }
        if (!buckets.isEmpty() && prepared.isEmpty()) {
            return new Result(null, List.of(), List.of(), problems);
        }
        // After the end of the import, users may have new secrets in Anvil.
        IdentityImport.Result users = importUsers(identities, tenant, server);
        for (int i = 0; i < selected.size(); i++) {
            String bucket = selected.get(i);
            Set<String> hidden = new TreeSet<>();
            for (Path drive : drives) {
                hidden.addAll(UnlistedObjectFinder.find(drive, bucket));
            }
            results.add(compare(minio, anvil, bucket, prepared.get(i).hasObjectLock(), mode, hidden));
        }
        Result result = new Result(users, results, removedIdentities(identities, tenant, server), problems);
        if (mode == Mode.FINISH_WITHOUT_MISSING || (mode == Mode.FINISH && result.isEqual())) {
            for (BucketSettingsImport settings : prepared) {
                settings.finish(server);
            }
        }
        return result;
    }

    private MinioIdentities identities() throws IOException {
        try {
            return MinioIdentities.read(minio.admin("export-iam", Map.of()).asByteArray());
        } catch (RefusedException e) {
            throw new IOException(
                    minio + " is not MinIO, or " + rootUser + " is not its root user: " + e.getMessage(), e);
        }
    }

    private IdentityImport.Result importUsers(MinioIdentities identities, String tenant, AdminClient server) {
        return new IdentityImport(
                        (action, parameters) -> server.iam()
                                .importIdentity(ImportIdentityRequest.newBuilder()
                                        .setTenant(tenant)
                                        .setAction(action)
                                        .putAllParameters(parameters)
                                        .build()),
                        server.tenants()
                                .getTenant(GetTenantRequest.newBuilder()
                                        .setName(tenant)
                                        .build())
                                .getAccountId(),
                        identities)
                .run(rootUser, Optional.of(rootSecret));
    }

    private List<String> removedIdentities(MinioIdentities identities, String tenant, AdminClient server) {
        RemovedIdentityFinder.Lists lists = (action, list, parameters) -> IamCalls.pages(
                        parameters, page -> IamCalls.call(server, tenant, action, page))
                .flatMap(page -> page.find(list).children().stream())
                .toList();
        try {
            return new RemovedIdentityFinder(lists, identities, rootUser).find();
        } catch (StatusRuntimeException e) {
            problems.add("users: those of Anvil could not be compared with those of MinIO: " + e.getMessage());
            return List.of();
        }
    }

    private ImportProgress.Result compare(
            S3Store from, S3Store to, String bucket, boolean objectLock, Mode mode, Collection<String> hiddenKeys)
            throws IOException, InterruptedException {
        ImportProgress progress = new ImportProgress(bucket, log);
        ObjectVersionTransfer transfer = new ObjectVersionTransfer(from, to, bucket, objectLock, mode);
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            new BucketVersionSynchronizer(
                            new VersionListing(from, bucket),
                            new VersionListing(to, bucket),
                            transfer,
                            progress,
                            mode == Mode.BACK,
                            executor,
                            concurrency)
                    .run(hiddenKeys);
        }
        return progress.result();
    }

    private Result copyBack(List<String> buckets) throws IOException, InterruptedException {
        List<ImportProgress.Result> results = new ArrayList<>();
        List<String> existing = buckets(minio);
        for (String bucket : buckets) {
            if (existing.contains(bucket)) {
                boolean objectLock = new BucketSettingsImport(minio, anvil, bucket, problems).hasObjectLock();
                results.add(compare(anvil, minio, bucket, objectLock, Mode.BACK, List.of()));
            } else {
                problems.add("bucket " + bucket + ": it does not exist in MinIO. Create it there to copy its objects");
            }
        }
        return new Result(null, results, List.of(), problems);
    }

    @Override
    public void close() {
        minio.close();
        anvil.close();
    }
}
