package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import java.nio.charset.StandardCharsets;

/** Request factories for tests. */
public final class Requests {
    private Requests() {}

    public static Request create(String path, String data) {
        return new Request.Create(path, bytes(data), Acl.OPEN, CreateMode.PERSISTENT);
    }

    public static Request create(String path, CreateMode mode) {
        return new Request.Create(path, bytes(""), Acl.OPEN, mode);
    }

    static Request set(String path, String data) {
        return new Request.SetData(path, bytes(data), Request.ANY_VERSION);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
