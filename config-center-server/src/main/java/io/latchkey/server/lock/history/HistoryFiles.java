package io.latchkey.server.lock.history;

import java.io.IOException;
import java.util.Map;

/** The files of a history. Calls may block. One thread writes while others read. */
interface HistoryFiles {
    /** Returns the size of each file by its name. */
    Map<String, Long> list() throws IOException;

    /** Returns at most the first {@code bytesMax} bytes. */
    byte[] read(String name, int bytesMax) throws IOException;

    /** Creates the file if necessary. */
    void append(String name, byte[] bytes) throws IOException;

    /** Creates or replaces the file atomically. */
    void replace(String name, byte[] bytes) throws IOException;

    /** Deletes the file if it exists. */
    void delete(String name) throws IOException;
}
