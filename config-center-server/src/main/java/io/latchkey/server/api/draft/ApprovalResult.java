package io.latchkey.server.api.draft;

import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/**
 * @param publishBefore the earliest start time of the drafts, if they have one
 * @param missing describes the approvals that are still required
 */
@Message(response = "approveDrafts")
public record ApprovalResult(
        int approved,
        @Nullable String publishBefore,
        @Nullable String missing) {}
