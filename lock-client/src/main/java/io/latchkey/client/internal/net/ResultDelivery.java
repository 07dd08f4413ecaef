package io.latchkey.client.internal.net;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Passes the result of one operation to the application.
 *
 * @param future the future for the application
 * @param executor runs the single task that completes the future
 */
public record ResultDelivery<T>(CompletableFuture<T> future, Executor executor) {}
