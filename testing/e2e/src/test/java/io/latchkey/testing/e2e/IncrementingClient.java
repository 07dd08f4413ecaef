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
 * A client process of the {@link LostUpdatesIT}. For each of some places, a thread of it adds words to a text there: it
 * takes the lock, reads the text, and writes it back with one word more. What becomes of each word it says on its
 * standard output: {@code adding PLACE WORD}, then {@code added}, {@code refused} or {@code unsure}; or {@code missed}
 * if it did not come to writing.
 */
final class IncrementingClient implements Runnable {
    /** Where a text is, and what keeps those from it who have lost its lock. */
    enum Place {
        /** A znode, written under the guard of the lease. */
        ZNODE,
        /** A key of the configuration center, written under the guard of the lease. */
        CONFIG,
        /** A row of a database with the token of the last holder. */
        ROW,
        /** A service that knows the token of the last holder. */
        SERVICE,
        /** The same service, if those who read show no token. */
        LOOSE,
        /** A znode, and nothing else but the lock. */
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

    /** @param test a part of the names of all that is shared */
    record Where(String servers, String database, String service, String test) {}

    /** Done again and again, or once and when told to go on between reading and writing. */
    enum Pace {
        RESTLESS,
        WHEN_TOLD
    }

    private static final long WORK_NANOS = 40_000_000;

    private final String name;
    private final LockClient locks;
    private final Where where;
    private final Place place;
    private final Pace pace;
    private final CountDownLatch told = new CountDownLatch(1);

    private IncrementingClient(String name, LockClient locks, Where where, Place place, Pace pace) {
        this.name = name;
        this.locks = locks;
        this.where = where;
        this.place = place;
        this.pace = pace;
    }

    /** What the command line of such a process is. */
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

    /** See {@link #start}. Ends when its standard input does. */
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
            adders.get(Place.valueOf(line)).told.countDown();
        }
        Runtime.getRuntime().halt(0);
    }

    @Override
    public void run() {
        try {
            SharedText text = place.open(where);
            if (pace == Pace.WHEN_TOLD) {
                addWhenTold(text);
            } else {
                for (int i = 0; ; i++) {
                    add(text, name + i);
                }
            }
        } catch (Exception e) {
            say("failed", e.toString());
        }
    }

    private void say(String what, String word) {
        System.out.println(what + " " + place + " " + word);
    }

    private void add(SharedText text, String word) throws InterruptedException {
        try (LockLease lease = locks.lock(place.in(where.test())).acquire()) {
            String read = text.read(lease);
            LockSupport.parkNanos(WORK_NANOS); // what one holds the lock for
            write(text, lease, read, word);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            say("missed", word + ": " + e);
        }
    }

    private void write(SharedText text, LockLease lease, String read, String word) throws InterruptedException {
        say("adding", word);
        try {
            text.write(lease, read + word + " ");
            say("added", word);
        } catch (SharedText.RefusedException e) {
            say("refused", word + " " + e.getMessage());
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            say("unsure", word + " " + e);
        }
    }

    /** Looks whether it holds the lock, is told to go on, and writes. */
    private void addWhenTold(SharedText text) throws Exception {
        for (boolean checked = false; !checked; ) {
            try (LockLease lease = locks.lock(place.in(where.test())).acquire()) {
                String read = text.read(lease);
                checked = lease.isValid();
                if (checked) {
                    say("checked", name);
                    told.await();
                    write(text, lease, read, name);
                }
            } catch (LatchkeyException e) {
                say("missed", name + ": " + e);
            }
        }
    }

    /** What such processes have said of a word in a place. */
    static List<String> words(String said, String what, Place place) {
        return Arrays.stream(said.split("\n"))
                .map(line -> line.split(" "))
                .filter(parts -> parts.length > 2 && parts[0].equals(what) && parts[1].equals(place.name()))
                .map(parts -> parts[2])
                .toList();
    }
}
