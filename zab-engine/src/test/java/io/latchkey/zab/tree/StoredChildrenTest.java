package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.testing.NewSeeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares lazily materialized trees, as read from a snapshot, with equal trees that were never serialized. */
class StoredChildrenTest {
    private static final String PARENT = "/many";
    private static final int CHILDREN = 3_000;

    private final Preparer preparer = new Preparer(List.of());
    private DataTree tree = DataTree.empty();
    private DataTree read = DataTree.empty();

    private static byte[] write(DataTree tree) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TreeFormat.write(tree, out);
        return out.toByteArray();
    }

    private static DataTree read(DataTree tree) throws IOException {
        return TreeFormat.read(new ByteArrayInputStream(write(tree)));
    }

    /** Applies a request to the tree, and to the loaded tree if that is at the same zxid. */
    private void submit(Request request) {
        long zxid = tree.zxid() + 1;
        Preparer.Prepared prepared = preparer.prepare(tree, zxid, 1, 1, 1_000, Submission.ofServer(request));
        if (read.zxid() == tree.zxid()) {
            read = read.apply(zxid, prepared.txn()).tree(); // fails on a digest mismatch
        }
        tree = prepared.applied().tree();
    }

    private static Request create(String path, byte[] data) {
        return new Request.Create(path, data, Acl.OPEN, CreateMode.PERSISTENT);
    }

    private static String child(Random random) {
        return PARENT + "/n" + random.nextInt(2 * CHILDREN);
    }

    private static List<Stat> parents(ZNode node) {
        List<Stat> parents = new ArrayList<>();
        node.forEachParent(child -> parents.add(child.stat()));
        return parents;
    }

    private void assertSameChildren(String path) {
        ZNode one = tree.node(path);
        ZNode other = read.node(path);
        assertThat(parents(other)).containsExactlyInAnyOrderElementsOf(parents(one));
        assertThat(other.childCount()).isEqualTo(one.childCount());
        assertThat(other.childNames().stream().sorted().toList())
                .isEqualTo(one.childNames().stream().sorted().toList());
        for (String name : one.childNames()) {
            assertThat(other.child(name).stat())
                    .as(name)
                    .isEqualTo(one.child(name).stat());
            assertThat(other.child(name).data())
                    .as(name)
                    .isEqualTo(one.child(name).data());
            assertThat(other.child(name).acl())
                    .as(name)
                    .isEqualTo(one.child(name).acl());
        }
        assertThat(other.child("none")).isNull();
    }

    /** Creates mostly leaves, in runs and isolated, and some znodes with a child or a custom ACL. */
    private void populate(Random random) {
        submit(create(PARENT, null));
        int rowsEnd = random.nextInt(CHILDREN);
        for (int i = 0; i < CHILDREN; i++) {
            String path = child(random);
            submit(create(path, random.nextInt(9) == 0 ? null : new byte[random.nextInt(300)]));
            if (i > rowsEnd && random.nextInt(100) == 0) {
                submit(create(path + "/below", null));
            } else if (random.nextInt(500) == 0) {
                List<Acl> customAcl =
                        List.of(new Acl(1 + random.nextInt(31), new Id("ip", "10.0.0." + random.nextInt(9))));
                submit(new Request.SetAcl(path, customAcl, -1));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void loaded_tree_evolves_like_the_original(long seed) throws IOException {
        Random random = new Random(seed);
        populate(random);
        read = read(tree);
        for (int i = 0; i < 1_000; i++) {
            String path = child(random);
            submit(
                    switch (random.nextInt(3)) {
                        case 0 -> create(path, new byte[1]);
                        case 1 -> new Request.SetData(path, null, -1);
                        default -> new Request.Delete(path, -1);
                    });
            if (i == 0 || i == 20 || i == 999) {
                assertSameChildren(PARENT);
                assertThat(write(read)).isEqualTo(write(tree));
            }
        }
    }

    @NewSeeds(50)
    void loaded_tree_evolves_like_the_original_for_new_seeds(long seed) throws IOException {
        loaded_tree_evolves_like_the_original(seed);
    }

    @Test
    void all_children_of_a_loaded_tree_can_be_deleted() throws IOException {
        populate(new Random(9));
        read = read(tree);
        for (String name : List.copyOf(tree.node(PARENT).childNames())) {
            submit(new Request.Delete(PARENT + "/" + name + "/below", -1));
            submit(new Request.Delete(PARENT + "/" + name, -1));
        }
        assertSameChildren(PARENT);
        assertThat(read.node(PARENT).childCount()).isZero();
        submit(new Request.Delete(PARENT, -1));
        assertThat(read.node(PARENT)).isNull();
    }

    @Test
    void loaded_tree_serializes_to_the_same_bytes() throws IOException {
        populate(new Random(10));
        read = read(read(tree));
        assertThat(write(read)).isEqualTo(write(tree));
    }
}
