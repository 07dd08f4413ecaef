package io.latchkey.server.api.plan;

import io.latchkey.server.api.Message;
import java.util.List;

/** @param counts the number of consecutive changes in each release */
@Message(response = "planParts")
public record Parts(List<Integer> counts) {}
