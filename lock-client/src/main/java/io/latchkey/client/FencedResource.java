package io.latchkey.client;

import java.util.concurrent.locks.ReentrantLock;

/**
 * Protects an in-memory resource from previous lock holders by recording the highest fencing token and rejecting lower
 * ones. Use it in the service that owns the resource and receives fencing tokens with its requests.
 *
 * <pre>{@code
 * FencedResource<Ledger> ledger = new FencedResource<>("orders/42", new Ledger());
 * ledger.use(FencingToken.parse(request.header("Fencing-Token")), l -> l.book(amount));
 * }</pre>
 *
 * <p>The highest token is lost when the process exits. A persistent resource must store the token together with its
 * data and update both atomically, as {@link JdbcFence} does.
 *
 * <p>Thread-safe. Only one thread at a time uses the resource.
 *
 * @param <R> the type of the resource
 */
public final class FencedResource<R> {
    /** An operation on the resource. */
    @FunctionalInterface
    public interface Action<R, T, X extends Exception> {
        /** Performs the operation with exclusive access to the resource. */
        T apply(R resource) throws X;
    }

    private final R resource;
    private final ReentrantLock alone = new ReentrantLock();
    private FencingToken greatest;

    /**
     * Creates a fence for a resource.
     *
     * @param lock the name of the lock that callers must hold
     * @param resource the resource, which must be accessed only through this object
     */
    public FencedResource(String lock, R resource) {
        this.resource = resource;
        this.greatest = new FencingToken(lock, 0);
    }

    /**
     * Runs an action on the resource unless a higher fencing token has been seen.
     *
     * @throws StaleTokenException if a higher token has been seen; the action is not run
     * @throws IllegalArgumentException if the token belongs to another lock
     * @throws X if the action throws; the token is still recorded
     */
    public <T, X extends Exception> T use(FencingToken token, Action<? super R, T, X> action) throws X {
        alone.lock();
        try {
            admit(token);
            return action.apply(resource);
        } finally {
            alone.unlock();
        }
    }

    private void admit(FencingToken token) {
        if (token.compareTo(greatest) < 0) {
            throw new StaleTokenException(token, "this resource has already seen fencing token " + greatest);
        }
        greatest = token;
    }
}
