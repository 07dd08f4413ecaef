package io.latchkey.server.zk.authz;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import org.jspecify.annotations.Nullable;

/** Finds what a request of the client port was not allowed to change, for the audit log. */
public final class DeniedWrite {
    private DeniedWrite() {}

    /** Returns null if the request was not denied, or if only a version check was, which is a read. */
    public static @Nullable Resource target(Request request, Result result) {
        if (result.error() != ErrorCode.NO_AUTH) {
            return null;
        }
        return switch (request) {
            case Request.Check _ -> null;
            case Request.Multi multi
            when !multi.ops().isEmpty() ->
                target(multi.ops().get(failedIndex(result)), new Result.Failed(ErrorCode.NO_AUTH));
            case Request.OfNode write -> Resource.path(write.path());
            case Request.Acquire acquire
            when !acquire.entries().isEmpty() ->
                Resource.path(acquire.entries().get(0).queue());
            case Request.TakePermits permits -> Resource.path(permits.entry().queue());
            case Request.Multi _,
                    Request.Acquire _,
                    Request.Sync _,
                    Request.Refused _,
                    Request.OpenSession _,
                    Request.AttachSession _,
                    Request.CloseSession _,
                    Request.ExpireSession _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _,
                    Request.ReapContainer _ -> Resource.ENSEMBLE;
        };
    }

    private static int failedIndex(Result result) {
        return result instanceof Result.Multi multi
                ? multi.ops().stream().map(Result::error).toList().indexOf(ErrorCode.NO_AUTH)
                : 0;
    }
}
