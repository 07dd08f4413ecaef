package io.latchkey.zab.runtime.log;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.storage.JournalRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the journal records of one turn and passes them to the log thread together. Confined to the engine's turn.
 */
public final class JournalBatch {
    private static final int RECORD_OVERHEAD_BYTES = 64;

    private final LogWriter log;
    private final List<LogWriter.Write> writes = new ArrayList<>();
    private long ticket;
    private long weight;
    private boolean transactions = true;

    public JournalBatch(LogWriter log) {
        this.log = log;
    }

    public void append(long newTicket, Proposal proposal) {
        JournalRecord journalRecord = new JournalRecord.Append(proposal);
        put(newTicket, journal -> journal.append(journalRecord), proposal.txnBytes());
        transactions &= proposal.config() == null;
    }

    public void add(long newTicket, JournalRecord journalRecord) {
        add(newTicket, journal -> journal.append(journalRecord), 0);
    }

    public void add(long newTicket, LogWriter.Write write, long bytes) {
        put(newTicket, write, bytes);
        transactions = false;
    }

    private void put(long newTicket, LogWriter.Write write, long bytes) {
        writes.add(write);
        ticket = newTicket;
        weight += bytes + RECORD_OVERHEAD_BYTES;
    }

    public void flush() {
        if (!writes.isEmpty()) {
            log.write(writes, ticket, weight, transactions);
            writes.clear();
            transactions = true;
            weight = 0;
        }
    }
}
