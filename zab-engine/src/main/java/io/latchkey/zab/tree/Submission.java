package io.latchkey.zab.tree;

import org.jspecify.annotations.Nullable;

/**
 * A request and the identity that it is made with.
 *
 * @param sessionId its session, or 0 for the server's own requests (HTTP API, leader housekeeping)
 * @param attachment the {@link Session#attachment} of its connection; ignored if {@code sessionId} is 0
 */
public record Submission(
        long sessionId,
        long attachment,
        Caller caller,
        @Nullable Note note,
        Request request) {
    /** Creates a server request, which bypasses ACLs and has no session. */
    public static Submission ofServer(Request request) {
        return new Submission(0, 0, Caller.SERVER, null, request);
    }

    /**
     * User-supplied metadata that is stored with the resulting version.
     *
     * @param restores the earlier version that the change rolls back to, or 0
     */
    public record Note(String author, String comment, int restores) {
        public Note(String author, String comment) {
            this(author, comment, 0);
        }
    }
}
