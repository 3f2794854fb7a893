package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.Event;
import dev.anvil.runtime.failure.RefusalReason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** The outcomes of SQL functions must be names of {@link RefusalReason}, which the compiler cannot check. */
class OutcomesTest {
    private static final Pattern OUTCOME =
            Pattern.compile("(?:outcome := |return |then |else |refuse\\()'([A-Z_]+)'(?! =)");

    /** Outcomes that are not refusals. The Java code that calls the function handles them. */
    private static final Set<String> NO_REFUSALS =
            Set.of("OK", "BUSY", "LOST", "ADDED", "REPLACED", "DELETED", "UNDELETED", "UPDATED", "WRITTEN");

    /** The phases of a change, which the pattern finds too. */
    private static final Set<String> PHASES = Set.of("STAGING", "PUBLISHING", "APPLYING", "DISCARDING", "ENDED");

    /** The results of {@code reach_of}, which only other SQL reads. */
    private static final Set<String> REACHES = Set.of("NOTHING", "PART", "BUCKET");

    @Test
    void everyOutcomeOfAnSqlFunctionIsARefusal() throws IOException {
        Set<String> outcomes = new TreeSet<>();
        for (Resource file : new PathMatchingResourcePatternResolver().getResources("classpath*:db/regional/*.sql")) {
            OUTCOME.matcher(file.getContentAsString(StandardCharsets.UTF_8))
                    .results()
                    .forEach(found -> outcomes.add(found.group(1)));
        }
        assertThat(outcomes).contains("NO_SUCH_BUCKET", "SHARD_TOO_OLD").containsAll(NO_REFUSALS);
        outcomes.removeAll(NO_REFUSALS);
        outcomes.removeAll(PHASES);
        outcomes.removeAll(REACHES);
        // It also finds the types and causes of events.
        Stream.of(Event.Type.values()).map(Event.Type::name).forEach(outcomes::remove);
        Stream.of(Event.Cause.values()).map(Event.Cause::name).forEach(outcomes::remove);
        assertThat(Stream.of(RefusalReason.values()).map(RefusalReason::name).collect(Collectors.toSet()))
                .containsAll(outcomes);
    }
}
