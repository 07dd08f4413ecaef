package io.latchkey.server.api.plan;

import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One page of what it takes to reach a wanted state, in key order. */
@Message(response = "plan")
public record Plan(
        String zxid,
        boolean namespaceExists,
        List<PlanStep> steps,
        @Nullable String next) {}
