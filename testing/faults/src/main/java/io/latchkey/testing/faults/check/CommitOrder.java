package io.latchkey.testing.faults.check;

import io.latchkey.testing.faults.history.Layout;
import io.latchkey.testing.faults.history.Replica;
import io.latchkey.testing.faults.history.Write;
import io.latchkey.zab.sim.ReferenceModel;
import io.latchkey.zab.sim.Results;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The total order of the committed writes, reconstructed from the markers on one replica and replayed on the
 * simulator's reference model. Knowing the order makes the checks exact and fast: no search is needed, even for writes
 * with an unknown outcome.
 */
final class CommitOrder {
    /** @param result the response that the model gives to the write at this zxid */
    record Commit(long zxid, String result) {}

    private final ReferenceModel model = new ReferenceModel();
    private final Map<Long, Commit> commits = new HashMap<>(); // By written value.
    private final List<NavigableMap<Long, Integer>> versions = new ArrayList<>(); // By register, then by zxid.
    private final long firstZxid;

    /** @param replica a replica that contains {@link Layout#MARKERS}, which was created with the registers */
    CommitOrder(List<Write> writes, Replica replica) {
        firstZxid = Objects.requireNonNull(replica.znodes().get(Layout.MARKERS)).czxid();
        for (int register = 0; register < Layout.REGISTERS; register++) {
            Request create =
                    new Request.Create(Layout.register(register), Results.data(0), Acl.OPEN, CreateMode.PERSISTENT);
            model.apply(firstZxid, Submission.ofServer(create));
            versions.add(new TreeMap<>(Map.of(firstZxid, 0)));
        }
        List<Map.Entry<Long, Write>> committed = new ArrayList<>();
        for (Write write : writes) {
            Replica.Znode marker = replica.znodes().get(Layout.marker(write.value()));
            if (marker != null) {
                committed.add(Map.entry(marker.czxid(), write));
            }
        }
        committed.sort(Map.Entry.comparingByKey());
        committed.forEach(entry -> apply(entry.getKey(), entry.getValue()));
    }

    private void apply(long zxid, Write write) {
        Request request = new Request.SetData(
                Layout.register(write.register()), Results.data(write.value()), write.expectedVersion());
        String result = model.apply(zxid, Submission.ofServer(request));
        commits.put(write.value(), new Commit(zxid, result));
        NavigableMap<Long, Integer> ofRegister = versions.get(write.register());
        if (result.equals(Results.updated(ofRegister.size()))) {
            ofRegister.put(zxid, ofRegister.size());
        }
    }

    ReferenceModel model() {
        return model;
    }

    /** Returns the zxid that created the registers. */
    long firstZxid() {
        return firstZxid;
    }

    int size() {
        return commits.size();
    }

    /** Returns null if the write was not committed. */
    @Nullable
    Commit commitOf(Write write) {
        return commits.get(write.value());
    }

    /** @param zxid at least {@link #firstZxid} */
    int versionAt(int register, long zxid) {
        return Objects.requireNonNull(versions.get(register).floorEntry(zxid)).getValue();
    }

    /** Returns the zxid of the first change to the register after {@code zxid}, or null if there is none. */
    @Nullable
    Long nextChange(int register, long zxid) {
        return versions.get(register).higherKey(zxid);
    }

    /** Returns whether the register had this version and value at the zxid. */
    boolean holds(int register, long zxid, int version, long value) {
        return model.read(Layout.register(register), zxid).equals(Results.node(version, 0, value));
    }

    static String hex(long zxid) {
        return "0x" + Long.toHexString(zxid);
    }
}
