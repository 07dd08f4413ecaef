package io.latchkey.server.backup;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.SegmentReport;
import io.latchkey.zab.storage.SnapshotReport;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.InconsistentStateException;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a server's data: every checksum, every digest, and that the snapshots and the journal yield the same tree.
 *
 * @param problems the errors found, or empty
 * @param replayed the number of journal transactions applied and checked against their digests
 * @param tree the resulting tree, or null if there was no tree to start from
 */
public record DataVerifier(
        List<String> problems, int replayed, @Nullable DataTree tree) {
    /** @throws IOException if an I/O error occurs */
    public static DataVerifier of(OfflineServerData data) throws IOException {
        return new Verifier(data).verify();
    }

    private static final class Verifier {
        private final OfflineServerData data;
        private final Set<String> problems = new LinkedHashSet<>();
        private int replayed;

        Verifier(OfflineServerData data) {
            this.data = data;
        }

        DataVerifier verify() throws IOException {
            checkJournal();
            List<DataTree> trees = trees();
            for (DataTree tree : trees) {
                checkAgainstJournal(tree);
            }
            DataTree last = replay(trees);
            return new DataVerifier(new ArrayList<>(problems), replayed, last);
        }

        private void checkJournal() throws IOException {
            for (SegmentReport segment : data.journal().segments()) {
                note(segment.problem());
            }
            note(data.journal().problem());
            if (problems.isEmpty()) {
                note(data.files().problem());
            }
        }

        private void note(@Nullable String problem) {
            if (problem != null) {
                problems.add(problem);
            }
        }

        /** Returns the trees of all readable snapshots. */
        private List<DataTree> trees() throws IOException {
            List<DataTree> trees = new ArrayList<>();
            for (SnapshotReport snapshot : data.snapshots()) {
                if (snapshot.problem() != null) {
                    note(snapshot.problem());
                    continue;
                }
                try {
                    trees.add(data.tree(snapshot));
                } catch (FormatException | EOFException e) {
                    note("cannot read snapshot " + snapshot.file() + ": " + e.getMessage());
                }
            }
            return trees;
        }

        private void checkAgainstJournal(DataTree tree) {
            Proposal proposal = data.proposal(tree.zxid());
            if (proposal == null) {
                return;
            }
            try {
                long expected = TxnFormat.decode(proposal.txn()).digest();
                if (expected != tree.digest()) {
                    note("the snapshot at " + Zxid.toString(tree.zxid()) + " has digest "
                            + Long.toHexString(tree.digest()) + ", but the journal records "
                            + Long.toHexString(expected));
                }
            } catch (FormatException e) {
                note("transaction " + Zxid.toString(proposal.zxid()) + ": " + e.getMessage());
            }
        }

        /** Replays the journal from the oldest tree that it continues, to verify as much as possible. */
        private @Nullable DataTree replay(List<DataTree> trees) {
            DataTree tree = beginning(trees);
            for (Proposal proposal : data.journal().log()) {
                if (tree == null || proposal.zxid() <= tree.zxid()) {
                    continue;
                }
                try {
                    tree = tree.apply(proposal.zxid(), TxnFormat.decode(proposal.txn()))
                            .tree();
                    replayed++;
                } catch (InconsistentStateException | FormatException e) {
                    note("transaction " + Zxid.toString(proposal.zxid()) + ": " + e.getMessage());
                    return tree;
                }
            }
            return tree;
        }

        private @Nullable DataTree beginning(List<DataTree> trees) {
            long floor = data.journal().floor();
            if (floor == Zxid.NONE) {
                return DataTree.empty();
            }
            for (DataTree tree : trees) {
                if (tree.zxid() >= floor) {
                    return tree;
                }
            }
            return null;
        }
    }
}
