package io.latchkey.zab.sim;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.SnapshotHandle;
import io.latchkey.zab.tree.DataTree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Converts between a tree and the bytes of a transferred snapshot. */
final class Snapshots {
    private record Bytes(byte[] bytes) implements SnapshotHandle {}

    private Snapshots() {}

    static SnapshotHandle image(DataTree tree) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            TreeFormat.write(tree, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Bytes(bytes.toByteArray());
    }

    static DataTree tree(SnapshotHandle image) {
        try {
            return TreeFormat.read(new ByteArrayInputStream(((Bytes) image).bytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
