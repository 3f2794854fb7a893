package dev.anvil.client;

import dev.anvil.admin.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import dev.anvil.admin.v1.ConfigureBucketRequest;
import dev.anvil.admin.v1.ConfigureBucketResponse;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.admin.v1.IamBatchResponse;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.client.history.BucketHistory;
import dev.anvil.client.history.SnapshotSchedule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The calls for super-admins that can try many changes before they make them. */
public final class ManifestClient {
    private static final long DEADLINE_SECONDS = 300;

    /** An action of IAM. */
    public record Action(String name, Map<String, String> parameters) {
        /** Parameters may be secret. */
        @Override
        public String toString() {
            return name;
        }
    }

    /** The refusal of an action, because of which no action of its batch has an effect. */
    public static final class RefusedActionException extends ClientFailure {
        private final int index;

        RefusedActionException(int index, String message) {
            super(message);
            this.index = index;
        }

        public int index() {
            return index;
        }
    }

    /**
     * The settings of a bucket, as {@code ConfigureBucketResponse} describes them.
     *
     * @param history null if the bucket does not exist, or if there are problems
     */
    public record Settings(
            Map<String, String> documents,
            Map<String, String> problems,
            @Nullable BucketHistory history) {}

    private final AdminServiceBlockingStub stub;

    ManifestClient(AdminServiceBlockingStub stub) {
        this.stub = stub;
    }

    public String callerArn() {
        return withDeadline().getCaller(GetCallerRequest.getDefaultInstance()).getArn();
    }

    /**
     * Executes all actions or none, and returns their results.
     *
     * @param confirmation the proof of the cluster secret; may be empty unless secrets are exported
     */
    public List<XmlResponseElement> execute(String tenant, List<Action> actions, String confirmation) {
        return call(IamBatchRequest.newBuilder().setTenant(tenant).setConfirmation(confirmation), actions).stream()
                .map(ManifestClient::parse)
                .toList();
    }

    /**
     * Fails if {@link #execute} would, and changes nothing.
     *
     * @param newAccountId the id with which the tenant will be created; empty if it exists
     */
    public void check(String tenant, String newAccountId, List<Action> actions) {
        var _ = call(
                IamBatchRequest.newBuilder()
                        .setTenant(tenant)
                        .setNewAccountId(newAccountId)
                        .setDryRun(true),
                actions);
    }

    private List<String> call(IamBatchRequest.Builder request, List<Action> actions) {
        actions.forEach(
                action -> request.addActionsBuilder().setName(action.name()).putAllParameters(action.parameters()));
        IamBatchResponse response = withDeadline().callIamBatch(request.build());
        if (response.getResultsCount() < actions.size()) {
            throw new RefusedActionException(response.getRefused(), response.getErrorMessage());
        }
        return response.getResultsList();
    }

    private static XmlResponseElement parse(String result) {
        try {
            return XmlResponseElement.parse("<Result>" + result + "</Result>");
        } catch (IOException e) {
            throw new UncheckedIOException("the result of an action is not valid XML", e);
        }
    }

    /** Returns the settings that a bucket would have with these documents. The bucket need not exist. */
    public Settings preview(String tenant, String bucket, Map<String, String> documents) {
        ConfigureBucketResponse response = withDeadline()
                .configureBucket(
                        request(tenant, bucket, documents).setDryRun(true).build());
        return new Settings(
                response.getSettingsMap(),
                response.getProblemsMap(),
                response.hasHistory() ? BucketHistory.of(response.getHistory()) : null);
    }

    /**
     * Changes settings of a bucket. Null leaves a property of its history unchanged.
     *
     * @param retention empty for that of the installation
     */
    public void configure(
            String tenant,
            String bucket,
            Map<String, String> documents,
            @Nullable Optional<Duration> retention,
            @Nullable List<SnapshotSchedule> schedules) {
        ConfigureBucketRequest.Builder request = request(tenant, bucket, documents);
        PutHistorySettingsRequest.Builder history = request.getHistoryBuilder();
        if (retention != null) {
            retention.ifPresentOrElse(
                    time -> history.getRetentionBuilder().setSeconds(time.toSeconds()),
                    () -> history.setDefaultRetention(true));
        }
        if (schedules != null) {
            history.getSchedulesBuilder()
                    .addAllSchedules(
                            schedules.stream().map(SnapshotSchedule::message).toList());
        }
        Map<String, String> problems =
                withDeadline().configureBucket(request.build()).getProblemsMap();
        if (!problems.isEmpty()) {
            throw new ClientFailure(String.join(" ", problems.values()));
        }
    }

    private static ConfigureBucketRequest.Builder request(String tenant, String bucket, Map<String, String> documents) {
        return ConfigureBucketRequest.newBuilder()
                .setTenant(tenant)
                .setName(bucket)
                .putAllSettings(documents);
    }

    private AdminServiceBlockingStub withDeadline() {
        return stub.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }
}
