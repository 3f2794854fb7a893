package dev.anvil.metadata.linearizability;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.KeyHistory;
import dev.anvil.testkit.KeyHistory.Step;
import org.junit.jupiter.api.Test;

/** Tests the checker with valid and invalid histories. */
class KeyHistoryTest {
    private final KeyHistory history = new KeyHistory();

    private void execute(Step step) {
        history.begin().end(step);
    }

    @Test
    void acceptsSequentialOperations() {
        execute(Step.read(""));
        execute(Step.write("", "a"));
        execute(Step.refusedWrite(""));
        execute(Step.write("a", "b"));
        execute(Step.read("b"));
        assertThatCode(() -> history.requireAnOrder("key")).doesNotThrowAnyException();
    }

    @Test
    void acceptsBothOrdersOfConcurrentOperations() {
        KeyHistory.Open write = history.begin();
        KeyHistory.Open read = history.begin();
        write.end(Step.write(null, "a"));
        read.end(Step.read(""));
        execute(Step.read("a"));
        assertThatCode(() -> history.requireAnOrder("key")).doesNotThrowAnyException();
    }

    @Test
    void detectsAStaleRead() {
        execute(Step.write(null, "a"));
        execute(Step.write(null, "b"));
        execute(Step.read("a"));
        assertThatThrownBy(() -> history.requireAnOrder("key")).hasMessageContaining("not linearizable");
    }

    @Test
    void detectsTwoSuccessfulConditionalWrites() {
        KeyHistory.Open first = history.begin();
        KeyHistory.Open second = history.begin();
        first.end(Step.write("", "a"));
        second.end(Step.write("", "b"));
        assertThatThrownBy(() -> history.requireAnOrder("key")).hasMessageContaining("not linearizable");
    }

    @Test
    void detectsALostWrite() {
        execute(Step.write(null, "a"));
        execute(Step.read(""));
        assertThatThrownBy(() -> history.requireAnOrder("key")).hasMessageContaining("not linearizable");
    }

    @Test
    void operationWithoutAnswerMayHappenLaterOrNever() {
        history.begin().unknown(Step.maybeWrite(null, "a"));
        history.begin().unknown(Step.maybeWrite(null, "b"));
        execute(Step.read(""));
        execute(Step.read("a"));
        assertThatCode(() -> history.requireAnOrder("key")).doesNotThrowAnyException();
        execute(Step.read(""));
        assertThatThrownBy(() -> history.requireAnOrder("key")).hasMessageContaining("not linearizable");
    }

    @Test
    void manyOperationsWithoutAnswerDoNotPreventAVerdict() {
        for (int i = 0; i < 200; i++) {
            history.begin().unknown(Step.maybeWrite(null, "lost-" + i));
            history.begin().unknown(Step.maybeWrite(null, ""));
            execute(Step.write(null, "value-" + i));
        }
        execute(Step.read("lost-7"));
        assertThatCode(() -> history.requireAnOrder("key")).doesNotThrowAnyException();
        execute(Step.read("value-7"));
        assertThatThrownBy(() -> history.requireAnOrder("key")).hasMessageContaining("not linearizable");
    }
}
