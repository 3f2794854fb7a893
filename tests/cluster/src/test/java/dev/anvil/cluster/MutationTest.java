package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.s3.http.Method;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
class MutationTest {
    /** The operations that random clients do not request, by the reason. */
    private static final Map<String, Set<S3Operation>> OMITTED = Map.of(
            "part of COMPLETE_MULTIPART_UPLOAD",
            EnumSet.of(S3Operation.CREATE_MULTIPART_UPLOAD, S3Operation.UPLOAD_PART, S3Operation.UPLOAD_PART_COPY),
            "stores objects like PUT_OBJECT",
            EnumSet.of(S3Operation.POST_OBJECT),
            "adds objects without a recorded change; AccessLogCollectorIT tests it",
            EnumSet.of(S3Operation.PUT_BUCKET_LOGGING),
            "the methods for objects have entries of their own; HistoryApiIT tests the others",
            EnumSet.of(S3Operation.BUCKET_HISTORY, S3Operation.ACCOUNT_HISTORY),
            "changes a part of PUT_BUCKET_TAGGING's document; ResourceTagOperationsTest and BucketIT test conflicts",
            EnumSet.of(S3Operation.TAG_RESOURCE, S3Operation.UNTAG_RESOURCE),
            "changes nothing",
            EnumSet.of(
                    S3Operation.RESTORE_OBJECT,
                    S3Operation.SELECT_OBJECT_CONTENT,
                    S3Operation.PUT_BUCKET_ACCELERATE_CONFIGURATION),
            "needs targets; ReplicationTargetIT tests it",
            EnumSet.of(S3Operation.PUT_BUCKET_REPLICATION, S3Operation.DELETE_BUCKET_REPLICATION),
            "not supported, which RandomChangesIT verifies",
            Mutation.NOT_SUPPORTED);

    @Test
    void randomClientsRequestEveryChange() {
        Set<String> missing = Arrays.stream(S3Operation.values())
                .filter(operation ->
                        EnumSet.of(Method.PUT, Method.POST, Method.DELETE).contains(operation.method()))
                .map(Enum::name)
                .collect(Collectors.toCollection(TreeSet::new));
        Arrays.stream(Mutation.values()).map(Enum::name).forEach(missing::remove);
        OMITTED.values().forEach(operations -> operations.forEach(operation -> missing.remove(operation.name())));
        assertThat(missing)
                .as("operations without an entry in Mutation, which adds them to RandomChangesIT")
                .isEmpty();
    }
}
