package dev.anvil.gateway.operation.body;

import static dev.anvil.gateway.operation.body.BodyBufferPool.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BodyBufferPoolTest {

    @Test
    void aLowerLimitDropsBlocks() {
        BodyBufferPool pool = new BodyBufferPool(24 << 20);
        List.of(pool.acquire(), pool.acquire(), pool.acquire()).forEach(pool::release);
        pool.limitTo(BLOCK_BYTES);
        assertThat(pool.keptBytes()).isEqualTo(BLOCK_BYTES);
        assertThat(pool.release(new byte[BLOCK_BYTES])).isFalse();
        pool.limitTo(24 << 20);
        assertThat(pool.release(new byte[BLOCK_BYTES])).isTrue();
    }
}
