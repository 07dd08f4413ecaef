package io.latchkey.server.backup;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.RecordVisitor;
import io.latchkey.zab.tree.Txn.TxnRecord;
import io.latchkey.zab.tree.TxnFormatter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A journal record that holds a transaction.
 *
 * @param inHistory whether it is part of the current history, rather than torn, truncated or superseded by a snapshot
 * @param txn null if it cannot be decoded
 * @param config the membership that it carries, if any
 */
public record TxnReport(
        RecordVisitor.Position position,
        long zxid,
        int bytes,
        boolean inHistory,
        @Nullable TxnRecord txn,
        @Nullable QuorumConfig config) {

    /**
     * Returns all journal records with the zxid, in order. There may be several, because a truncated transaction may
     * have been rewritten.
     */
    public static List<TxnReport> find(Path directory, @Nullable Path logDir, long zxid) throws IOException {
        List<RecordVisitor.Position> positions = new ArrayList<>();
        List<Proposal> proposals = new ArrayList<>();
        OfflineServerData data = OfflineServerData.read(directory, logDir, (position, step) -> {
            if (step instanceof JournalRecord.Append append && append.proposal().zxid() == zxid) {
                positions.add(position);
                proposals.add(append.proposal());
            }
        });
        boolean held = data.proposal(zxid) != null;
        List<TxnReport> reports = new ArrayList<>();
        for (int i = 0; i < positions.size(); i++) {
            Proposal proposal = proposals.get(i);
            boolean last = i == positions.size() - 1;
            reports.add(new TxnReport(
                    positions.get(i), zxid, proposal.txn().length, held && last, decoded(proposal), proposal.config()));
        }
        return reports;
    }

    private static @Nullable TxnRecord decoded(Proposal proposal) {
        try {
            return TxnFormat.decode(proposal.txn());
        } catch (FormatException e) {
            return null;
        }
    }

    /** Describes the transaction in one line. */
    static String summary(Proposal proposal) {
        TxnRecord txn = decoded(proposal);
        return txn == null
                ? "an undecodable transaction of " + proposal.txn().length + " bytes"
                : TxnFormatter.of(txn.txn()) + ", digest " + Long.toHexString(txn.digest());
    }
}
