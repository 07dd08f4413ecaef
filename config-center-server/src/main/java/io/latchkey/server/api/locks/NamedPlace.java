package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;

/** A queue entry together with its lock. */
public record NamedPlace(@JsonField(inline = true) LockPlace place, String path, String name) {}
