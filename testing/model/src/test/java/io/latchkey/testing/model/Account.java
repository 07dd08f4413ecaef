package io.latchkey.testing.model;

import java.util.List;

/**
 * The credential and permissions of an actor. A scope is a namespace or a key prefix, such as {@code shop/db}.
 *
 * @param name the name in the history and the audit log
 * @param valid whether the token is accepted
 */
record Account(
        String name,
        String tokenId,
        String token,
        boolean valid,
        boolean disabled,
        List<String> reads,
        List<String> writes,
        List<String> administers) {
    Account withToken(String newName, String id, String secret) {
        return new Account(newName, id, secret, true, false, reads, writes, administers);
    }

    Account revoked(boolean byDisabling) {
        return new Account(name, tokenId, token, false, byDisabling, reads, writes, administers);
    }

    boolean canRead(Namespace namespace, String key) {
        return covers(reads, namespace.name + "/" + key);
    }

    boolean canWrite(Namespace namespace, String key) {
        return covers(writes, namespace.name + "/" + key);
    }

    boolean canReview(Namespace namespace, String key) {
        return !disabled && canRead(namespace, key) && canWrite(namespace, key);
    }

    boolean canAdminister(Namespace namespace) {
        return !disabled && administers.contains(namespace.name);
    }

    boolean canReadAny(Namespace namespace) {
        return reads.stream().anyMatch(scope -> scope.startsWith(namespace.name));
    }

    boolean canWriteAny(Namespace namespace) {
        return writes.stream().anyMatch(scope -> scope.startsWith(namespace.name));
    }

    private static boolean covers(List<String> scopes, String name) {
        return scopes.stream().anyMatch(scope -> (name + "/").startsWith(scope + "/"));
    }
}
