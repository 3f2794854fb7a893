package dev.anvil.gateway.protocol.s3.header;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.s3.error.S3ErrorException;
import org.junit.jupiter.api.Test;

final class RangeHeaderTest {
    @Test
    void rangesAreLimitedToTheObject() {
        assertThat(RangeHeader.parse("bytes=0-4", 10)).hasValue(new ByteRange(0, 5));
        assertThat(RangeHeader.parse("bytes=8-100", 10)).hasValue(new ByteRange(8, 2));
        assertThat(RangeHeader.parse("bytes=8-", 10)).hasValue(new ByteRange(8, 2));
        assertThat(RangeHeader.parse("bytes=-3", 10)).hasValue(new ByteRange(7, 3));
        assertThat(RangeHeader.parse("bytes=-300", 10)).hasValue(new ByteRange(0, 10));
        assertThat(RangeHeader.parse("bytes=1-9999999999999999999", 10)).hasValue(new ByteRange(1, 9));
    }

    @Test
    void invalidAndMultipleRangesReturnTheWholeObject() {
        for (String field :
                new String[] {"bytes=4-2", "bytes=-", "bytes=a-b", "items=0-1", "bytes= 0-1", "bytes=0-1,3-4", ""}) {
            assertThat(RangeHeader.parse(field, 10)).as(field).isEmpty();
        }
    }

    @Test
    void unsatisfiableRangesAreRefused() {
        for (String field : new String[] {"bytes=10-", "bytes=10-20", "bytes=-0"}) {
            assertThatThrownBy(() -> RangeHeader.parse(field, 10)).as(field).isInstanceOf(S3ErrorException.class);
        }
        assertThatThrownBy(() -> RangeHeader.parse("bytes=-5", 0)).isInstanceOf(S3ErrorException.class);
    }

    @Test
    void selectionForTheCatalogueCoversTheRange() {
        assertThat(RangeHeader.selection("bytes=0-4")).isEqualTo(ByteSelection.range(0, 5));
        assertThat(RangeHeader.selection("bytes=8-")).isEqualTo(ByteSelection.range(8, 0));
        assertThat(RangeHeader.selection("bytes=0-9999999999999999999")).isEqualTo(ByteSelection.ALL);
        assertThat(RangeHeader.selection("bytes=-3")).isEqualTo(ByteSelection.last(3));
        assertThat(RangeHeader.selection("bytes=-0")).isEqualTo(ByteSelection.last(1));
        assertThat(RangeHeader.selection("bytes=4-2")).isEqualTo(ByteSelection.ALL);
        assertThat(RangeHeader.selection("bytes=0-1,3-4")).isEqualTo(ByteSelection.ALL);
    }
}
