package io.latchkey.server.lock.history;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The history files of an embedded or simulated server, which has no data directory. */
final class MemoryHistoryFiles implements HistoryFiles {
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    @Override
    public Map<String, Long> list() {
        Map<String, Long> sizes = new TreeMap<>();
        files.forEach((name, bytes) -> sizes.put(name, (long) bytes.length));
        return sizes;
    }

    @Override
    public byte[] read(String name, int bytesMax) throws IOException {
        byte[] bytes = files.get(name);
        if (bytes == null) {
            throw new NoSuchFileException(name);
        }
        return Arrays.copyOf(bytes, Math.min(bytes.length, bytesMax));
    }

    @Override
    public void append(String name, byte[] bytes) {
        files.merge(
                name,
                bytes,
                (old, more) -> ByteBuffer.allocate(old.length + more.length)
                        .put(old)
                        .put(more)
                        .array());
    }

    @Override
    public void replace(String name, byte[] bytes) {
        files.put(name, bytes);
    }

    @Override
    public void delete(String name) {
        files.remove(name);
    }
}
