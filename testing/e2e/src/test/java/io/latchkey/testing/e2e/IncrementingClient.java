package io.latchkey.testing.e2e;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

/**
 * A client process of {@link LostUpdatesIT}. For each place, one thread appends words to a shared text: it acquires the
 * lock, reads the text, and writes it back with one more word. It prints the outcome of each word: {@code adding PLACE
 * WORD}, followed by {@code added}, {@code refused} or {@code unsure}; or {@code missed} if it failed before the write.
 */
final class IncrementingClient implements Runnable {
    /** Where a text is stored, and how it is fenced against former lock holders. */
    enum Place {
        /** A znode, written under the guard of the lease. */
        ZNODE,
        /** A key of the configuration center, written under the guard of the lease. */
        CONFIG,
        /** A database row that stores the fencing token of the last holder. */
        ROW,
        /** A service that stores the fencing token of the last holder. */
        SERVICE,
        /** The same service, with reads that carry no fencing token. */
        LOOSE,
        /** A znode that only the lock protects. */
        BARE;

        String in(String test) {
            return test + "/" + name().toLowerCase(Locale.ROOT);
        }

        SharedText open(Where where) throws Exception {
            String name = in(where.test());
            return switch (this) {
                case ZNODE -> new SharedText.Znode(where.servers(), "/config/" + name, true);
                case CONFIG -> new SharedText.ConfigKey(where.servers(), name);
                case ROW -> new SharedText.Row(where.database(), name);
                case SERVICE -> new SharedText.Remote(where.service(), name, true);
                case LOOSE -> new SharedText.Remote(where.service(), name, false);
                case BARE -> new SharedText.Znode(where.servers(), "/config/" + name, false);
            };
        }
    }

    /** @param test the prefix of all shared names */
    record Where(String servers, String database, String service, String test) {}

    /** Whether the client writes continuously, or writes once and waits for a signal between its read and its write. */
    enum Pace {
        CONTINUOUS,
        ON_SIGNAL
    }

    private static final long WORK_NANOS = 40_000_000;

    private final String name;
    private final LockClient locks;
    private final Where where;
    private final Place place;
    private final Pace pace;
    private final CountDownLatch signal = new CountDownLatch(1);

    private IncrementingClient(String name, LockClient locks, Where where, Place place, Pace pace) {
        this.name = name;
        this.locks = locks;
        this.where = where;
        this.place = place;
        this.pace = pace;
    }

    /** Starts a client process. */
    static Program start(Path output, String name, Duration session, Pace pace, Where where) {
        return Program.java(
                output,
                IncrementingClient.class.getName(),
                List.of(
                        name,
                        session.toString(),
                        pace.name(),
                        where.servers(),
                        where.database(),
                        where.service(),
                        where.test()));
    }

    /** See {@link #start}. Exits when standard input is closed. */
    public static void main(String[] arguments) throws Exception {
        Where where = new Where(arguments[3], arguments[4], arguments[5], arguments[6]);
        LockClient locks = LockClient.connect(ClientOptions.builder(where.servers())
                .sessionTimeout(Duration.parse(arguments[1]))
                .connectTimeout(Waiting.DEADLINE)
                .build());
        Map<Place, IncrementingClient> adders = new EnumMap<>(Place.class);
        for (Place place : Place.values()) {
            adders.put(place, new IncrementingClient(arguments[0], locks, where, place, Pace.valueOf(arguments[2])));
        }
        adders.values().forEach(adder -> new Thread(adder, adder.place.name()).start());
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            adders.get(Place.valueOf(line)).signal.countDown();
        }
        Runtime.getRuntime().halt(0);
    }

    @Override
    public void run() {
        try {
            SharedText text = place.open(where);
            if (pace == Pace.ON_SIGNAL) {
                addOnSignal(text);
            } else {
                for (int i = 0; ; i++) {
                    add(text, name + i);
                }
            }
        } catch (Exception e) {
            report("failed", e.toString());
        }
    }

    private void report(String outcome, String word) {
        System.out.println(outcome + " " + place + " " + word);
    }

    private void add(SharedText text, String word) throws InterruptedException {
        try (LockLease lease = locks.lock(place.in(where.test())).acquire()) {
            String read = text.read(lease);
            LockSupport.parkNanos(WORK_NANOS); // simulates the work under the lock
            write(text, lease, read, word);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            report("missed", word + ": " + e);
        }
    }

    private void write(SharedText text, LockLease lease, String read, String word) throws InterruptedException {
        report("adding", word);
        try {
            text.write(lease, read + word + " ");
            report("added", word);
        } catch (SharedText.RejectedException e) {
            report("refused", word + " " + e.getMessage());
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            report("unsure", word + " " + e);
        }
    }

    /** Checks that it holds the lock, waits for the signal, and then writes. */
    private void addOnSignal(SharedText text) throws Exception {
        for (boolean checked = false; !checked; ) {
            try (LockLease lease = locks.lock(place.in(where.test())).acquire()) {
                String read = text.read(lease);
                checked = lease.isValid();
                if (checked) {
                    report("checked", name);
                    signal.await();
                    write(text, lease, read, name);
                }
            } catch (LatchkeyException e) {
                report("missed", name + ": " + e);
            }
        }
    }

    /** Returns the words for which the output reports this outcome in a place. */
    static List<String> words(String output, String outcome, Place place) {
        return Arrays.stream(output.split("\n"))
                .map(line -> line.split(" "))
                .filter(parts -> parts.length > 2 && parts[0].equals(outcome) && parts[1].equals(place.name()))
                .map(parts -> parts[2])
                .toList();
    }
}
