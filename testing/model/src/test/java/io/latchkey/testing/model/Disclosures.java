package io.latchkey.testing.model;

import java.util.LinkedHashSet;
import java.util.Set;

/** Checks the values and key names that responses contain against the caller's permissions and the read audit. */
final class Disclosures {
    private final Run run;

    /** The reads that must be in the audit log after the next flush. */
    private final Set<Read> unflushed = new LinkedHashSet<>();

    private record Read(String user, String qualifiedKey) {}

    Disclosures(Run run) {
        this.run = run;
    }

    /** @param supplied the text that the caller sent, which a response may repeat */
    void check(Actor actor, String supplied, String response) {
        Account account = run.accounts.get(actor);
        for (Namespace namespace : run.namespaces) {
            for (String key : namespace.keys) {
                String leaf = key.substring(key.indexOf('/') + 1);
                Invariant.CONFIDENTIAL.check(
                        mayRead(account, namespace.name + "/" + key)
                                || !response.contains(leaf)
                                || supplied.contains(leaf),
                        () -> account.name() + " received the name of the unreadable key " + key + " in " + response);
            }
        }
        for (String marker : Values.markers(response)) {
            Set<String> owners = run.values.owners(marker);
            if (!supplied.contains(marker)) {
                Invariant.CONFIDENTIAL.check(
                        owners.stream().anyMatch(owner -> mayRead(account, owner)),
                        () -> account.name() + " received the unreadable value " + marker + " in " + response);
                // A copied value could have come from either key.
                if (owners.size() == 1) {
                    recordRead(account, owners.iterator().next());
                }
            }
        }
    }

    /** Expects an audit record if the namespace requires one. */
    void recordRead(Account account, String qualifiedKey) {
        if (namespaceOf(qualifiedKey).auditsReads()) {
            unflushed.add(new Read(account.name(), qualifiedKey));
        }
    }

    private Namespace namespaceOf(String qualifiedKey) {
        return run.namespaces.stream()
                .filter(namespace -> qualifiedKey.startsWith(namespace.name + "/"))
                .findFirst()
                .orElseThrow();
    }

    private boolean mayRead(Account account, String qualifiedKey) {
        return account.valid()
                && account.canRead(namespaceOf(qualifiedKey), qualifiedKey.substring(qualifiedKey.indexOf('/') + 1));
    }

    /** Call after the server has flushed its read records. */
    void verifyFlushed() {
        for (Read read : unflushed) {
            String namespace = namespaceOf(read.qualifiedKey()).name;
            Invariant.READS_AUDITED.check(
                    isRecorded(read, read.qualifiedKey()) || isRecorded(read, namespace),
                    () -> "the audit log lacks " + read);
        }
        forget();
    }

    private boolean isRecorded(Read read, String target) {
        return run
                .inspect("/api/v1/access/audit?action=read&who=" + Run.encode(read.user()) + "&target=config:" + target)
                .list("records")
                .stream()
                .anyMatch(record -> record.getString("result").equals("done"));
    }

    /** Read records are buffered in memory until the next flush. */
    void forget() {
        unflushed.clear();
    }
}
