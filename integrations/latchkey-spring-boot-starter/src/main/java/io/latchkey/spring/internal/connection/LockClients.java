package io.latchkey.spring.internal.connection;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockUsage;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Provides the application's lock client. The starter's own client is not fetched as a bean, because Spring would block
 * all other bean lookups while it connects.
 *
 * @param ours the starter's client; absent if the application defines its own
 * @param theirs the client as a bean
 */
public record LockClients(ObjectProvider<LazyClient<LockClient>> ours, ObjectProvider<LockClient> theirs) {

    /** Returns the client, blocking while it connects. */
    public LockClient client() {
        LazyClient<LockClient> lazy = ours.getIfAvailable();
        return lazy == null ? theirs.getObject() : lazy.client();
    }

    /** Returns the client without blocking. The result is shared and must not be cancelled. */
    public CompletableFuture<LockClient> clientAsync() {
        LazyClient<LockClient> lazy = ours.getIfAvailable();
        return lazy == null
                ? CompletableFuture.completedFuture(theirs.getObject())
                : lazy.open().toCompletableFuture();
    }

    /** Returns the client's usage statistics without connecting it. */
    public LockUsage usage() {
        LazyClient<LockClient> lazy = ours.getIfAvailable();
        LockClient client = lazy == null ? theirs.getIfAvailable() : lazy.ifOpen();
        return client == null ? LockUsage.none() : client.usage();
    }

    /** Invokes the callback once the client is connected. */
    public void onceOpen(Consumer<LockClient> then) {
        LazyClient<LockClient> lazy = ours.getIfAvailable();
        if (lazy == null) {
            then.accept(theirs.getObject());
        } else {
            lazy.onceOpen(then);
        }
    }
}
