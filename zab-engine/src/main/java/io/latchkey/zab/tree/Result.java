package io.latchkey.zab.tree;

import io.latchkey.protocol.ErrorCode;
import java.util.List;

/** The result of a transaction, for its requester. */
public sealed interface Result {
    /** Returns the error, or {@link ErrorCode#OK} on success. */
    default ErrorCode error() {
        return ErrorCode.OK;
    }

    /** Success without a value. */
    record Done() implements Result {}

    record Created(String path, Stat stat) implements Result {}

    record Updated(Stat stat) implements Result {}

    record Attached(Session session) implements Result {}

    record Failed(ErrorCode why) implements Result {
        @Override
        public ErrorCode error() {
            return why;
        }
    }

    /**
     * One result per operation. If one failed, all are {@link Failed}, with OK before it and RUNTIME_INCONSISTENCY
     * after it.
     */
    record Multi(List<Result> ops) implements Result {
        @Override
        public ErrorCode error() {
            for (Result op : ops) {
                if (op.error() != ErrorCode.OK) {
                    return op.error();
                }
            }
            return ErrorCode.OK;
        }
    }
}
