package io.latchkey.samples;

import io.latchkey.client.DReadWriteLock;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Demonstrates shared reads, exclusive writes, and downgrading a write lock to a read lock. */
@Command(
        name = "rwlock",
        description = "Hold a read-write lock as a reader or as the writer.",
        footer = {
            "  latchkey-sample rwlock read        run in two terminals; both read concurrently.",
            "  latchkey-sample rwlock write       waits for the readers; later requests wait for this writer.",
            "  latchkey-sample rwlock downgrade   while it writes, start a reader and then a writer in other"
                    + " terminals;",
            "                                     after the downgrade, the reader proceeds and the writer keeps"
                    + " waiting."
        })
final class ReadWriteLockSample extends SampleCommand {
    private enum Role {
        read,
        write,
        downgrade
    }

    @Parameters(paramLabel = "ROLE", description = "read, write, or downgrade (write, then keep a read lock).")
    private Role role = Role.read;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/catalog",
            description = "Lock name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            converter = SecondsConverter.class,
            description = "Number of seconds to hold each of the read and write locks. Default: ${DEFAULT-VALUE}.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (LockClient client = LockClient.connect(options())) {
            DReadWriteLock lock = client.readWriteLock(name);
            System.out.println(
                    "connected; acquiring " + name + " to " + (role == Role.read ? "read" : "write") + " ...");
            int outcome = role == Role.read ? read(lock) : write(lock);
            if (outcome == DONE) {
                System.out.println("released.");
            }
            return outcome;
        }
    }

    private int read(DReadWriteLock lock) throws InterruptedException, ExecutionException {
        try (LockLease reader = lock.readLock().acquire()) {
            System.out.println("READING with a shared lock.");
            return work(reader.lost(), time);
        }
    }

    private int write(DReadWriteLock lock) throws InterruptedException, ExecutionException {
        try (LockLease writer = lock.writeLock().acquire()) {
            System.out.println("WRITING with an exclusive lock. Fencing token: " + writer.token());
            int outcome = work(writer.lost(), time);
            return outcome == DONE && role == Role.downgrade ? downgradeAndRead(lock, writer) : outcome;
        }
    }

    private int downgradeAndRead(DReadWriteLock lock, LockLease writer)
            throws InterruptedException, ExecutionException {
        try (LockLease reader = lock.downgrade(writer)) { // Keeps the queue position, so no other writer can intervene.
            System.out.println("READING after the downgrade; other readers can proceed, writers cannot.");
            return work(reader.lost(), time);
        }
    }
}
