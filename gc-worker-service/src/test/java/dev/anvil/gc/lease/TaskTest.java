package dev.anvil.gc.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.TaskType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TaskTest {
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"TASK_TYPE_UNSPECIFIED", "UNRECOGNIZED"})
    void typesHaveTheNumbersOfTheContract(TaskType type) {
        Task task = Task.of(dev.anvil.admin.v1.Task.newBuilder().setType(type).build());

        assertThat("TASK_TYPE_" + task.type().name()).isEqualTo(type.name());
    }
}
