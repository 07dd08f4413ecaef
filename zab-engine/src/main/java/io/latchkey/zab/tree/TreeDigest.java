package io.latchkey.zab.tree;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The digest of a tree is the sum, modulo 2^64, of the hashes of its nodes and sessions. The sum is order-independent,
 * so a change costs one subtraction and one addition, and equal trees have equal digests regardless of their history.
 */
public final class TreeDigest {
    /** The hash of the root path. {@link #path} extends the parent's hash. */
    static final long ROOT_PATH = 0xcbf2_9ce4_8422_2325L;

    private static final long PRIME = 0x100_0000_01b3L;
    private static final long NULL_DATA = 0x6c62_272e_07bb_0142L;
    private static final long SESSION = 0x2545_f491_4f6c_dd1dL;
    private static final VarHandle LONG_VIEW =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long OPEN_ACL = computeAcl(Acl.OPEN);

    private TreeDigest() {}

    /** Hashes an absolute path. The root's hash is {@link #ROOT_PATH}. */
    static long path(String path) {
        return path.length() <= 1 ? ROOT_PATH : roll(ROOT_PATH, path);
    }

    /** Hashes the path of a child. */
    static long path(long parentPath, String name) {
        return roll((parentPath ^ '/') * PRIME, name);
    }

    static long content(byte @Nullable [] data, List<Acl> acl) {
        return data == null ? content(acl) : content(data, 0, data.length, acl);
    }

    /** Hashes a node's data, given as an array slice, and its ACL. */
    public static long content(byte[] bytes, int from, int length, List<Acl> acl) {
        return mix(bytes(bytes, from, length), acl(acl));
    }

    /** Hashes the content of a node whose data is null. */
    public static long content(List<Acl> acl) {
        return mix(NULL_DATA, acl(acl));
    }

    /** Returns a node's contribution to the digest. {@code pathHash} comes from {@link #path}. */
    static long node(long pathHash, NodeView node) {
        long h = mix(pathHash, node.contentHash());
        h = mix(h, node.czxid());
        h = mix(h, node.mzxid());
        h = mix(h, node.pzxid());
        h = mix(h, node.ctime());
        h = mix(h, node.mtime());
        h = mix(h, node.createCount());
        h = mix(h, node.owner());
        h = mix(h, ((long) node.version() << 32) ^ (node.aversion() & 0xffff_ffffL));
        return mix(h, node.kind().code());
    }

    static long session(Session s) {
        byte[] password = s.password();
        return mix(mix(mix(mix(SESSION, s.id()), bytes(password, 0, password.length)), s.timeoutMs()), s.attachment());
    }

    /** Mixes every bit of both inputs into the result. Not commutative. */
    static long mix(long hash, long value) {
        long z = hash * 0x9e37_79b9_7f4a_7c15L + value;
        z = (z ^ (z >>> 30)) * 0xbf58_476d_1ce4_e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d0_49bb_1331_11ebL;
        return z ^ (z >>> 31);
    }

    @SuppressWarnings("ReferenceEquality")
    private static long acl(List<Acl> acl) {
        return acl == Acl.OPEN ? OPEN_ACL : computeAcl(acl);
    }

    private static long computeAcl(List<Acl> acl) {
        long h = acl.size();
        for (Acl entry : acl) {
            h = mix(h, entry.perms());
            h = mix(h, roll(ROOT_PATH, entry.id().scheme()));
            h = mix(h, roll(ROOT_PATH, entry.id().id()));
        }
        return h;
    }

    private static long roll(long from, String s) {
        long h = from;
        for (int i = 0; i < s.length(); i++) {
            h = (h ^ s.charAt(i)) * PRIME;
        }
        return h;
    }

    private static long bytes(byte[] b, int from, int length) {
        long h = length;
        int end = from + length;
        int i = from;
        for (; i + 8 <= end; i += 8) {
            h = mix(h, (long) LONG_VIEW.get(b, i));
        }
        long rest = 0;
        for (; i < end; i++) {
            rest = (rest << 8) | (b[i] & 0xff);
        }
        return mix(h, rest);
    }
}
