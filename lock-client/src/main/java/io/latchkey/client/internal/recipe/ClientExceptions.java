package io.latchkey.client.internal.recipe;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.OutcomeUnknownException;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;

/** Makes exceptions with a message for people. */
public final class ClientExceptions {
    private ClientExceptions() {}

    /**
     * Why something was not done.
     *
     * @param what what it is about, like "counter hits"
     */
    public static LatchkeyException of(SharedClientState core, String what, ResultCode code) {
        return switch (code) {
            case UNAVAILABLE, CONNECTION_LOST, SESSION_EXPIRED, CLOSED -> noAnswer(core, what, code);
            default -> new LatchkeyException(what + ": " + reason(core, code));
        };
    }

    /** Why something could not be asked, for calls that fail in one way only. */
    public static ServiceUnavailableException noAnswer(SharedClientState core, String what, ResultCode code) {
        return new ServiceUnavailableException(what + ": " + reason(core, code));
    }

    private static String reason(SharedClientState core, ResultCode code) {
        return switch (code) {
            case UNAVAILABLE, CONNECTION_LOST ->
                "timed out waiting for a connection; last error: "
                        + core.session().lastTrouble();
            case SESSION_EXPIRED -> "the session expired";
            case CLOSED -> "the client has been closed";
            default -> code.asAnswer();
        };
    }

    /** For a change that may or may not have been done. */
    public static OutcomeUnknownException unknown(String what, String why) {
        return new OutcomeUnknownException(what + ": " + why + "; the write may or may not have been applied");
    }
}
