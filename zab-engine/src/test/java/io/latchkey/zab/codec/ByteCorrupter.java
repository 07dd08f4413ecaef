package io.latchkey.zab.codec;

import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;

/** Corrupts bytes in many ways at random. A reader may reject the input, but must not fail in any other way. */
final class ByteCorrupter {
    /** Far more than any test input needs, and far less than trusting a corrupt length would allocate. */
    private static final long ALLOCATION_MAX_BYTES = 16 << 20;

    interface Reader {
        Object read(byte[] bytes) throws IOException;
    }

    private ByteCorrupter() {}

    static void each(byte[] bytes, int times, Reader reader) {
        each(bytes, times, bytes.length, reader);
    }

    static void each(byte[] bytes, int times, long seed, Reader reader) {
        Random random = new Random(seed);
        com.sun.management.ThreadMXBean threads =
                (com.sun.management.ThreadMXBean) java.lang.management.ManagementFactory.getThreadMXBean();
        for (int i = 0; i < times; i++) {
            byte[] corrupted = corrupt(bytes, random);
            long before = threads.getCurrentThreadAllocatedBytes();
            try {
                reader.read(corrupted);
            } catch (FormatException | EOFException e) {
                // the expected rejection
            } catch (IOException | RuntimeException | Error e) {
                throw new AssertionError("case " + i + ": " + Arrays.toString(corrupted), e);
            }
            long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            if (allocated > ALLOCATION_MAX_BYTES) {
                throw new AssertionError("case " + i + " allocated " + allocated + " bytes");
            }
        }
    }

    private static byte[] corrupt(byte[] bytes, Random random) {
        byte[] corrupted = bytes.clone();
        for (int i = random.nextInt(3); i >= 0; i--) {
            int offset = random.nextInt(corrupted.length);
            switch (random.nextInt(5)) {
                case 0 -> corrupted[offset] ^= (byte) (1 << random.nextInt(8));
                case 1 -> corrupted[offset] = (byte) random.nextInt();
                case 2 -> corrupted[offset] = (byte) 0xff;
                case 3 -> Arrays.fill(corrupted, offset, Math.min(corrupted.length, offset + 9), (byte) 0xff);
                default ->
                    System.arraycopy(corrupted, offset / 2, corrupted, offset, Math.min(8, corrupted.length - offset));
            }
        }
        return random.nextInt(5) == 0 ? Arrays.copyOf(corrupted, random.nextInt(corrupted.length)) : corrupted;
    }
}
