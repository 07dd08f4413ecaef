package io.latchkey.client.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Checks a fence with tokens that a comparison as text, as 32-bit integers or as floating-point numbers gets wrong. */
public final class RealisticTokens {
    private static final List<Long> ASCENDING = List.of(
            7L, // Imported from a standalone ZooKeeper server.
            0x1_0000_0002L,
            0x2_0000_0002L, // The last epoch that starts with 10 decimal digits.
            0x3_0000_0002L,
            0xf_0000_0002L, // The last epoch with 9 hexadecimal digits.
            0x10_0000_0002L,
            1L << 53, // A double cannot distinguish this from the next one.
            (1L << 53) + 1,
            99_999_999_999_999_999L,
            100_000_000_000_000_000L,
            270_877_000_000_000_002L, // After a start from a backup, whose epoch is derived from the time.
            270_877_000_000_000_005L,
            Long.MAX_VALUE - 1,
            Long.MAX_VALUE);

    /** A resource that is protected by one lock, and has not seen a fencing token yet. */
    public interface Fence {
        /** Attempts a write, and returns whether it was admitted. */
        boolean admits(long token) throws Exception;
    }

    private RealisticTokens() {}

    /** Asserts that the fence admits each new holder repeatedly, and then rejects all earlier holders. */
    public static void assertFences(String description, Fence fence) throws Exception {
        for (int i = 0; i < ASCENDING.size(); i++) {
            long current = ASCENDING.get(i);
            assertThat(fence.admits(current))
                    .as("%s admits the new holder %d", description, current)
                    .isTrue();
            for (long former : ASCENDING.subList(0, i)) {
                assertThat(fence.admits(former))
                        .as("%s admits %d after %d", description, former, current)
                        .isFalse();
            }
            assertThat(fence.admits(current))
                    .as("%s admits %d again", description, current)
                    .isTrue();
        }
    }
}
