package dev.anvil.console.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TaskWordsTest {
    @Test
    void everyTypeOfTaskHasWords() {
        assertThat(TaskWords.TYPES.stream().map(new TaskWords()::type))
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(TaskWords.TYPES);
    }
}
