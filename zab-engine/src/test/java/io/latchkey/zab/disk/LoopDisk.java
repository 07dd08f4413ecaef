package io.latchkey.zab.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * An ext4 file system in an image file, with simulated power loss. A power loss discards everything that was not
 * written to the image, and all operations fail until the file system is mounted again.
 */
public final class LoopDisk implements AutoCloseable {
    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: not even the journal of the file system is written. */
    private static final String CUT = """
            import fcntl, os, struct, sys
            fd = os.open(sys.argv[1], os.O_RDONLY)
            sys.stdout.write('ready\\n')
            sys.stdout.flush()
            sys.stdin.readline()
            fcntl.ioctl(fd, 0x8004587d, struct.pack('I', 2))
            """;

    private static final Duration UNMOUNT_TIMEOUT = Duration.ofSeconds(30);
    private static final long UNMOUNT_RETRY_MS = 20;

    private final Path image;
    private final Path mount;

    private LoopDisk(Path image, Path mount) {
        this.image = image;
        this.mount = mount;
    }

    /**
     * Creates and mounts a file system under the directory.
     *
     * @throws IOException if root, loop devices, ext4 or python3 are not available
     */
    public static LoopDisk create(Path directory, long bytes) throws IOException, InterruptedException {
        Path image = directory.resolve("disk.img");
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(bytes);
        }
        Shell.run("mkfs.ext4", "-q", "-F", image.toString());
        Shell.run("python3", "-c", "import fcntl");
        LoopDisk disk = new LoopDisk(
                image, Files.createDirectories(directory.resolve("mnt")).toRealPath());
        try {
            disk.mount();
        } catch (IOException e) {
            disk.close(); // Ctrl-C can terminate the mount command after it has taken effect.
            throw e;
        }
        return disk;
    }

    public Path path() {
        return mount;
    }

    /** Mounts with a long commit interval, so that a power loss discards as much as possible. */
    public void mount() throws IOException, InterruptedException {
        Shell.run("mount", "-o", "loop,commit=300", image.toString(), mount.toString());
    }

    /** Retries while the file system is busy, because the kernel closes a dead process's io_uring files later. */
    public void unmount() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + UNMOUNT_TIMEOUT.toNanos();
        while (isMounted()) {
            try {
                Shell.run("umount", mount.toString());
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                Thread.sleep(UNMOUNT_RETRY_MS);
            }
        }
    }

    /** @param before called immediately before the power is cut */
    public void cutPower(Runnable before) throws IOException, InterruptedException {
        if (!isMounted()) { // The ioctl would otherwise shut down the host's file system.
            throw new IOException("cannot cut the power of " + mount + ": it is not mounted");
        }
        Process cut = new ProcessBuilder("python3", "-c", CUT, mount.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            if (!"ready".equals(cut.inputReader().readLine())) {
                throw new IOException("cannot cut the power of " + mount + ": the directory cannot be opened");
            }
            before.run();
            cut.outputWriter().append("now\n").close();
            if (cut.waitFor() != 0) {
                throw new IOException("cannot cut the power of " + mount + ": the shutdown ioctl failed");
            }
        } finally {
            cut.destroyForcibly();
        }
    }

    private boolean isMounted() throws IOException {
        String escaped = mount.toString().replace("\\", "\\134").replace(" ", "\\040");
        return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .anyMatch(line -> line.split(" ")[1].equals(escaped));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (isMounted()) {
            Shell.run("umount", "-l", mount.toString());
        }
    }
}
