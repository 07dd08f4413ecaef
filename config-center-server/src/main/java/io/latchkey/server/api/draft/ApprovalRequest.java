package io.latchkey.server.api.draft;

import io.latchkey.server.api.Message;
import java.util.List;

/** Approves drafts. */
@Message(request = "approveDrafts")
public record ApprovalRequest(List<ReviewedDraft> drafts) {}
