package io.latchkey.zab.storage;

import java.nio.file.Path;

/** Visits the records of a journal in order. */
public interface RecordVisitor {
    /**
     * The location of a record.
     *
     * @param ordinal the number of preceding records in the file
     * @param endOffset the byte offset just after the record
     * @param counted false if the record is in a tail that was truncated at startup and never became part of the
     *     history
     */
    record Position(Path file, int ordinal, long endOffset, boolean counted) {}

    void visit(Position position, JournalRecord step);
}
