package dev.anvil.catalogue.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.task.TaskType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TaskProtoConverterTest {
    @ParameterizedTest
    @EnumSource
    void typesHaveTheNumbersOfTheContract(TaskType type) {
        assertThat(TaskProtoConverter.type(dev.anvil.admin.v1.TaskType.forNumber(type.number())))
                .isEqualTo(type);
    }
}
