package dev.anvil.console.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.client.TaskInfo;
import org.junit.jupiter.api.Test;

class TaskWordsTest {
    @Test
    void everyTypeOfTaskHasWords() {
        assertThat(TaskInfo.types().stream().map(new TaskWords()::type))
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(TaskInfo.types());
    }
}
