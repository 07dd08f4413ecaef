package io.latchkey.client.internal.recipe;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.OutcomeUnknownException;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;

/** Creates exceptions with user-facing messages. */
public final class ClientExceptions {
    private ClientExceptions() {}

    /**
     * Returns the exception for a failed operation.
     *
     * @param what the subject, such as "counter hits"
     */
    public static LatchkeyException of(SharedClientState core, String what, ResultCode code) {
        return switch (code) {
            case UNAVAILABLE, CONNECTION_LOST, SESSION_EXPIRED, CLOSED -> unavailable(core, what, code);
            default -> new LatchkeyException(what + ": " + code.description(), null, code.rejection());
        };
    }

    /** Returns the exception for calls that only fail with unavailability. */
    public static ServiceUnavailableException unavailable(SharedClientState core, String what, ResultCode code) {
        return switch (code) {
            case UNAVAILABLE, CONNECTION_LOST -> disconnected(core, what, "timed out waiting for a connection");
            case SESSION_EXPIRED -> disconnected(core, what, "the session expired");
            case CLOSED -> new ServiceUnavailableException(what + ": the client has been closed");
            default -> new ServiceUnavailableException(what + ": " + code.description(), null, code.rejection());
        };
    }

    /** Returns the exception for a missing connection, which is caused by an outage or by rejected credentials. */
    public static ServiceUnavailableException disconnected(SharedClientState core, String what, String symptom) {
        return new ServiceUnavailableException(
                what + ": " + core.session().explain(symptom),
                null,
                core.session().rejection());
    }

    /** Returns the exception for a change with an unknown outcome. */
    public static OutcomeUnknownException outcomeUnknown(String what, String reason) {
        return new OutcomeUnknownException(what + ": " + reason + "; the write may or may not have been applied");
    }
}
