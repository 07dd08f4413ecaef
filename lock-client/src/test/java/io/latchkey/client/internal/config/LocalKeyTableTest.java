package io.latchkey.client.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigCipher;
import io.latchkey.client.internal.config.LocalKeyTable.Update;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LocalKeyTableTest {
    private final LocalKeyTable store = new LocalKeyTable(
            new ValueResolver(Map.of(), ConfigCipher.NO_KEY, false), changes -> {}, () -> {}, faults -> {});

    private void release(String text, int zxid) {
        store.apply(List.of(update("a", text, zxid), update("b", text, zxid)));
    }

    private static Update update(String key, String text, int zxid) {
        return new Update(key, StoredValue.of(text.getBytes(StandardCharsets.UTF_8), zxid, zxid), zxid);
    }

    private String text(String key) {
        return store.entries.get(key).text;
    }

    /** A release is applied between the two reads in every attempt except the third. */
    @Test
    void consistent_read_retries_until_no_release_interleaves() {
        release("1", 1);
        AtomicInteger reads = new AtomicInteger(1);
        String both = store.readConsistently(stamp -> {
            String a = text("a");
            if (reads.incrementAndGet() <= 3) {
                release(String.valueOf(reads.get()), reads.get());
            }
            return a + text("b");
        });
        assertThat(both).isEqualTo("33");
        assertThat(reads).hasValue(4);
    }
}
