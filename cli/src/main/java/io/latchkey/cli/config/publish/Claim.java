package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.rollout.ClaimRequest;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A job's claim on the keys that its directory declares. The server rejects the job's writes once a newer job has claimed
 * their keys, even if that job had nothing to publish.
 *
 * @param keys null for all keys of the namespace
 * @param number 0 if the claim was not acquired
 * @param failure why it could not be acquired, or empty
 */
record Claim(KeyName namespace, @Nullable Set<String> keys, int number, String failure) {
    /** Keeps the request small. The server also widens a claim on many keys to the whole namespace. */
    private static final int LISTED_CHARACTERS_MAX = 32_000;

    boolean covers(String key) {
        return keys == null || keys.contains(key);
    }

    /** A full namespace rejects the claim, which must not prevent the job. */
    Claim acquire(ApiClient client) throws InterruptedException {
        try {
            return new Claim(namespace, keys, send(client, 0), "");
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE) {
                throw e;
            }
            return new Claim(namespace, keys, 0, String.valueOf(e.getMessage()));
        }
    }

    /** @throws CliException if a newer job has claimed one of the keys. It is not a conflict, which invites a retry */
    void verify(ApiClient client) throws InterruptedException {
        if (number == 0) {
            return;
        }
        try {
            send(client, number);
        } catch (CliException e) {
            throw e.exitCode() != ExitCode.CONFLICT
                    ? e
                    : new CliException(
                            ExitCode.ROLLOUT_ENDED,
                            "superseded: a newer 'latchkey apply' has started for " + namespace.namespace()
                                    + ", so the remaining changes were not published. Apply only the latest commit");
        }
    }

    private int send(ApiClient client, int verify) throws InterruptedException {
        boolean listed = keys != null
                && keys.stream().mapToLong(key -> key.length() + 3L).sum() <= LISTED_CHARACTERS_MAX;
        ClaimRequest body = new ClaimRequest(keys != null && listed ? List.copyOf(keys) : null, verify);
        return client.send("POST", namespace.namespaceApiPath() + "/claims", body, ClaimRequest.Granted.class)
                .claim();
    }
}
