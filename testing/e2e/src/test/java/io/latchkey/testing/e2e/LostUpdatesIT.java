package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.JdbcFence;
import io.latchkey.testing.e2e.IncrementingClient.Pace;
import io.latchkey.testing.e2e.IncrementingClient.Place;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs read-modify-write cycles under a lock whose holders pause for longer than their session timeout. With fencing,
 * no acknowledged update is lost; without it, updates are lost.
 */
@Tag("e2e")
class LostUpdatesIT {
    private static final Duration SHORT = Duration.ofSeconds(3);
    private static final Set<Place> SAFE = EnumSet.of(Place.ZNODE, Place.CONFIG, Place.ROW, Place.SERVICE);
    private static final int ADDERS = 4;
    private static final int WORDS_PER_STEP = 3;

    @TempDir
    static Path dir;

    private static Cluster cluster;
    private static FencedService service;
    private static Server database;
    private static String url;

    private final List<Program> adders = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.started(dir, 3);
        service = new FencedService();
        database = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
        url = "jdbc:h2:tcp://localhost:" + database.getPort() + "/mem:texts;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=300";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            new JdbcFence().createTable(connection);
            statement.execute("CREATE TABLE texts (name VARCHAR(50) PRIMARY KEY, text VARCHAR(1000000))");
        }
    }

    @AfterAll
    static void stop() {
        database.stop();
        service.close();
        cluster.close();
    }

    @AfterEach
    void stopAdders() {
        adders.forEach(Program::close);
    }

    private Program adder(String test, String name, Duration session, Pace pace) {
        IncrementingClient.Where where = new IncrementingClient.Where(cluster.servers(), url, service.address(), test);
        Program adder = IncrementingClient.start(dir.resolve(test + "-" + name), name, session, pace, where);
        adders.add(adder);
        return adder;
    }

    private static void createTexts(String test) throws Exception {
        try (ConfigClient client = TolerantClients.configClient(cluster.servers());
                Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (Place place : List.of(Place.ZNODE, Place.CONFIG, Place.BARE)) {
                Waiting.get(client.publish(place.in(test), ""));
            }
            statement.execute("INSERT INTO texts VALUES ('" + Place.ROW.in(test) + "', '')");
        }
    }

    /** Returns the final words of a text. */
    private static List<String> text(String test, Place place) throws Exception {
        String text = switch (place) {
            case ZNODE, CONFIG, BARE -> znode("/config/" + place.in(test));
            case ROW -> row(place.in(test));
            case SERVICE, LOOSE -> service.text(place.in(test));
        };
        return text.isEmpty() ? List.of() : Arrays.asList(text.split(" "));
    }

    private static String znode(String path) throws Exception {
        try (ZooKeeper client = StockClients.connect(cluster.servers())) {
            StockClients.sync(client);
            return new String(client.getData(path, false, null), StandardCharsets.UTF_8);
        }
    }

    private static String row(String name) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT text FROM texts WHERE name = '" + name + "'")) {
            row.next();
            return row.getString(1);
        }
    }

    /**
     * Anna reads and confirms that the lock is held. That process pauses, and Ben acquires the lock. Then both write.
     */
    @Test
    @Tag("trap-19")
    void paused_holder_causes_a_lost_update_only_without_fencing() throws Exception {
        createTexts("staged");
        Program anna = adder("staged", "anna", SHORT, Pace.ON_SIGNAL);
        for (Place place : Place.values()) {
            anna.awaitOutput("checked " + place);
        }
        anna.freeze();
        Program ben = adder("staged", "ben", TolerantClients.SESSION, Pace.ON_SIGNAL);
        for (Place place : Place.values()) {
            ben.awaitOutput("checked " + place);
        }
        for (Place place : Place.values()) {
            if (place != Place.LOOSE) {
                ben.sendLine(place.name());
                ben.awaitOutput("added " + place + " ben");
            }
        }
        anna.thaw();
        for (Place place : Place.values()) {
            anna.sendLine(place.name());
            awaitOutcome(anna, place, "anna");
        }
        ben.sendLine(Place.LOOSE.name());
        ben.awaitOutput("added " + Place.LOOSE + " ben");
        for (Place place : SAFE) {
            assertThat(IncrementingClient.words(anna.output(), "added", place))
                    .as("%s", place)
                    .isEmpty();
            assertThat(text("staged", place)).as("%s", place).containsExactly("ben");
        }
        assertThat(anna.output()).contains("added " + Place.BARE + " anna", "added " + Place.LOOSE + " anna");
        assertThat(text("staged", Place.BARE))
                .as("Ben's acknowledged write is overwritten by a later write")
                .containsExactly("anna");
        assertThat(text("staged", Place.LOOSE))
                .as("Anna's acknowledged write is lost, because Ben's read did not record the fencing token")
                .containsExactly("ben");
    }

    private static void awaitOutcome(Program adder, Place place, String word) {
        Waiting.until(
                "an outcome in " + place,
                adder::output,
                () -> Stream.of("added", "refused", "unsure")
                        .anyMatch(outcome -> IncrementingClient.words(adder.output(), outcome, place)
                                .contains(word)));
    }

    @Test
    @Tag("long")
    @Tag("trap-17")
    void fenced_updates_survive_holder_pauses_and_leader_crashes() {
        Seeds.run("test.seed", Seeds.first(), () -> addUnderFaults("random", 20, Seeds.first()));
    }

    /** Every second round kills the leader. */
    private void addUnderFaults(String test, int rounds, long seed) throws Exception {
        Random random = new Random(seed);
        createTexts(test);
        for (int i = 0; i < ADDERS; i++) {
            adder(test, "abcd".charAt(i) + "", SHORT, Pace.CONTINUOUS);
        }
        for (Program adder : adders) {
            awaitMore(adder, 1);
        }
        for (int round = 0; round < rounds; round++) {
            List<Program> shuffled = new ArrayList<>(adders);
            Collections.shuffle(shuffled, random);
            List<Program> frozen = shuffled.subList(1, ADDERS);
            for (Program adder : frozen) {
                adder.freeze();
            }
            int killed = round % 2 == 1 ? cluster.leader() : 0;
            cluster.kill(IntStream.of(killed).filter(server -> server > 0));
            awaitMore(shuffled.get(0), WORDS_PER_STEP); // requires the sessions of the paused holders to expire
            if (killed > 0) {
                cluster.start(killed);
            }
            for (Program adder : frozen) {
                adder.thaw();
            }
            awaitMore(shuffled.get(1), WORDS_PER_STEP);
        }
        for (Program adder : adders) {
            adder.kill();
        }

        for (Place place : Place.values()) {
            check(test, place);
            String lock = "/locks/" + place.in(test);
            Waiting.until(
                    "no entry remains in " + lock,
                    () -> StockClients.children(cluster.servers(), lock).isEmpty());
        }
    }

    /**
     * Waits until the client has added more words in every place except the row, which a paused client may have locked.
     */
    private static void awaitMore(Program adder, int more) {
        String before = adder.output();
        Waiting.until("the process adds more words", adder::output, () -> {
            String output = adder.output();
            return Arrays.stream(Place.values())
                    .filter(place -> place != Place.ROW)
                    .allMatch(place -> added(output, place) >= added(before, place) + more);
        });
    }

    private static int added(String output, Place place) {
        return IncrementingClient.words(output, "added", place).size();
    }

    private void check(String test, Place place) throws Exception {
        String output = String.join("\n", adders.stream().map(Program::output).toList());
        List<String> text = text(test, place);
        List<String> started = IncrementingClient.words(output, "adding", place);
        List<String> added = IncrementingClient.words(output, "added", place);
        List<String> rejected = new ArrayList<>(IncrementingClient.words(output, "refused", place));
        List<String> lost = new ArrayList<>(added);
        lost.removeAll(text);
        System.out.println(
                place + ": begun " + started.size() + ", added " + added.size() + ", refused " + rejected.size()
                        + ", unsure "
                        + IncrementingClient.words(output, "unsure", place).size()
                        + ", missed "
                        + IncrementingClient.words(output, "missed", place).size() + ", LOST " + lost.size());
        assertThat(IncrementingClient.words(output, "failed", place)).isEmpty();
        assertThat(text).as("words of %s", place).doesNotHaveDuplicates().isSubsetOf(started);
        if (SAFE.contains(place)) {
            assertThat(lost).as("acknowledged but lost, %s", place).isEmpty();
            rejected.retainAll(text);
            assertThat(rejected).as("rejected but written, %s", place).isEmpty();
        }
    }
}
