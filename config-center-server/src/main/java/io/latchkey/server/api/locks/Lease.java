package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;

/** A lease and the locks that it holds or waits for. */
@Message(response = {"getLease", "keepLeaseAlive"})
public record Lease(String session, int ttlMs, List<LeasedLock> locks) {
    public record LeasedLock(@JsonField(inline = true) NamedPlace place, boolean granted) {}
}
