package io.latchkey.server.lock.history;

import io.latchkey.zab.platform.FilePermissions;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * History files in a directory. They are not fsynced, because that would delay the journal.
 *
 * @param diskLow whether the remaining space is reserved for the journal
 */
record DiskHistoryFiles(Path directory, BooleanSupplier diskLow) implements HistoryFiles {
    @Override
    public Map<String, Long> list() throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        if (Files.exists(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, Files::isRegularFile)) {
                for (Path file : files) {
                    sizes.put(file.getFileName().toString(), Files.size(file));
                }
            } catch (DirectoryIteratorException e) {
                throw new IOException("cannot list " + directory, e);
            }
        }
        return sizes;
    }

    @Override
    public byte[] read(String name, int bytesMax) throws IOException {
        try (InputStream in = Files.newInputStream(directory.resolve(name))) {
            return in.readNBytes(bytesMax);
        }
    }

    @Override
    public void append(String name, byte[] bytes) throws IOException {
        prepareWrite();
        try (OutputStream out =
                Files.newOutputStream(directory.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            out.write(bytes);
        }
    }

    @Override
    public void replace(String name, byte[] bytes) throws IOException {
        prepareWrite();
        RetryingFileOps.move(Files.write(directory.resolve(name + ".writing"), bytes), directory.resolve(name));
    }

    private void prepareWrite() throws IOException {
        if (diskLow.getAsBoolean()) {
            throw new IOException("the disk is nearly full");
        } else if (!Files.isDirectory(directory)) {
            Files.createDirectory(directory, FilePermissions.of(directory, "rwx------"));
        }
    }

    @Override
    public void delete(String name) throws IOException {
        RetryingFileOps.delete(directory.resolve(name));
    }
}
