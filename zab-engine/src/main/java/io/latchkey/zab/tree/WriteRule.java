package io.latchkey.zab.tree;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.tree.Submission.Note;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a client's transaction, or adds transactions that commit atomically with it. Runs only on the leader, on the
 * engine thread, against the speculative tree. Must be a pure function of its arguments.
 */
public interface WriteRule {
    /**
     * Authorizes an operation. Called before any other check, so that an unauthorized client learns nothing about the
     * tree.
     *
     * @param op a Create, Delete, SetData, SetAcl or Check as the client sent it; its path may be malformed
     * @return null if the operation is allowed
     */
    default @Nullable ErrorCode authorize(DataTree before, Request op, Context context) {
        return null;
    }

    /** Returns whether an authorized operation that an ACL denies may proceed anyway. Reserved paths stay protected. */
    default boolean overridesAcl(DataTree before, Request.OfNode op, Context context) {
        return false;
    }

    /** Returns whether a new znode gets the open ACL instead of the restrictive one that its creator requested. */
    default boolean requiresOpenAcl(DataTree before, Txn.Create op, Context context) {
        return false;
    }

    /**
     * Validates an operation. Called before {@link #additionalTxns}, with the same arguments.
     *
     * @return null if {@code op} is allowed
     */
    default @Nullable ErrorCode validateOp(DataTree before, Txn op, Context context) {
        return null;
    }

    /**
     * Authorizes each created node once the whole request is prepared.
     *
     * @param after the tree after the whole request
     * @return null if the result is allowed
     */
    default @Nullable ErrorCode authorizeResult(DataTree after, Request.Create create, Context context) {
        return null;
    }

    /**
     * Returns the transactions to add to an operation.
     *
     * @param before the tree just before {@code op}
     * @param op a Create, Delete, SetData or SetAcl; the operations of a multi are passed individually, each with its
     *     own tree
     * @return the transactions to apply right after {@code op}, possibly none
     */
    default List<Txn> additionalTxns(DataTree before, Txn op, Context context) {
        return List.of();
    }

    /**
     * Called once per accepted request, after all its operations and the rules' additions.
     *
     * @param before the tree before the request
     * @param after the tree after the request
     * @param changes the request's changes, in order
     * @return additional transactions, which must not touch anything that the request's operations touch
     */
    default List<Txn> finalTxns(DataTree before, Supplier<DataTree> after, List<Change> changes, Context context) {
        return List.of();
    }

    /**
     * Validates the whole request. Called last, once per request that is not yet rejected, and never for a session
     * close, which always succeeds.
     *
     * @param after the tree after the request and all additions
     * @param changes the changes that lead to it, in order
     * @return null if the request is allowed
     */
    default @Nullable ErrorCode validateRequest(
            DataTree before, DataTree after, List<Change> changes, Context context) {
        return null;
    }

    /** The context of an operation. */
    record Context(
            long zxid,
            long timeMs,
            long sessionId,
            Caller caller,
            @Nullable Note note) {}
}
