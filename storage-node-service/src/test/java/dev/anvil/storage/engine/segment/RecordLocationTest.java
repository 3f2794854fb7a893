package dev.anvil.storage.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.storage.engine.UnitData;
import org.junit.jupiter.api.Test;

class RecordLocationTest {
    @Test
    void packsTheLargestAndSmallestValues() {
        RecordLocation largest =
                new RecordLocation(RecordLocation.MAX_SEGMENT, RecordLocation.MAX_OFFSET, RecordLocation.MAX_SIZE);
        RecordLocation smallest = new RecordLocation(1, 0, RecordLocation.ALIGNMENT);
        assertThat(largest.pack()).isPositive();
        assertThat(RecordLocation.unpack(largest.pack())).isEqualTo(largest);
        assertThat(RecordLocation.unpack(smallest.pack())).isEqualTo(smallest);
        assertThat(RecordLocation.segmentOf(largest.pack())).isEqualTo(RecordLocation.MAX_SEGMENT);
        assertThat(RecordLocation.sizeOf(largest.pack())).isEqualTo(RecordLocation.MAX_SIZE);
    }

    @Test
    void packsTheLargestRecord() {
        assertThat(RecordHeader.recordSize(UnitData.MAX_BYTES)).isLessThanOrEqualTo(RecordLocation.MAX_SIZE);
    }
}
