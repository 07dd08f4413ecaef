package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Simulates the disk after a power loss: the pages of the last force, plus any subset of those written since. */
final class PowerCut {
    private static final int PAGE = 4096;
    private static final int SECTOR = 512;

    private final Path journal;
    private @Nullable Path file;
    private byte[] durable = {};

    /** @param journal a journal that has just been recovered, and is therefore durable */
    PowerCut(Path journal) throws IOException {
        this.journal = journal;
        forced();
    }

    /** Returns whether the journal has rolled to another segment since the last force. */
    boolean rolled() throws IOException {
        return !active(journal).equals(file);
    }

    /** Records that everything written so far is durable. */
    void forced() throws IOException {
        file = active(journal);
        durable = Files.readAllBytes(file);
    }

    /** Turns a copy of the live directory into a state that a power loss could leave. */
    void cut(Path copy, Random random) throws IOException {
        Path live = active(copy);
        byte[] written = Files.readAllBytes(live);
        byte[] surviving = durable.clone();
        int kind = random.nextInt(4);
        for (int at = 0; at < written.length; at += PAGE) {
            boolean firstOnly = kind == 1;
            boolean none = kind == 2;
            if (firstOnly ? at == 0 : !none && random.nextBoolean()) {
                copyPage(written, surviving, at, kind == 3, random);
            }
        }
        Files.write(live, surviving);
        corruptMetadata(copy.resolve("metadata.cq4t"), random);
    }

    private static void copyPage(byte[] from, byte[] to, int at, boolean torn, Random random) {
        for (int sector = at; sector < at + PAGE; sector += SECTOR) {
            if (!torn || random.nextBoolean()) {
                System.arraycopy(from, sector, to, sector, SECTOR);
            }
        }
    }

    private static void corruptMetadata(Path metadata, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(metadata);
        switch (random.nextInt(4)) {
            case 0 -> Files.delete(metadata);
            case 1 -> random.nextBytes(bytes);
            case 2 -> Arrays.fill(bytes, (byte) 0);
            default -> bytes = Arrays.copyOf(bytes, bytes.length / 2);
        }
        Files.write(metadata, bytes);
    }

    private static Path active(Path journal) throws IOException {
        List<Path> active = Directories.list(journal).stream()
                .filter(p -> p.toString().endsWith(".cq4"))
                .toList();
        return active.get(0);
    }
}
