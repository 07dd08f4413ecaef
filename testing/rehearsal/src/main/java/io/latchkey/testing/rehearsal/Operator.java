package io.latchkey.testing.rehearsal;

import static io.latchkey.testing.rehearsal.Deployment.SERVERS;

import io.latchkey.testing.faults.history.LockHold;
import io.latchkey.testing.rehearsal.application.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;

/** Performs each {@link Operation} with the commands of the guides. */
final class Operator {
    private static final String READ_RULE = "'read orders/'";
    private static final String LOCK_RULES = "'lock orders/' 'lock election:dispatcher'";
    private static final Pattern DENIED = Pattern.compile("(?i)permission|denied|not allowed|no rule");
    private static final Pattern REJECTED = Pattern.compile("(?i)access token|credential|authenticat");
    private static final Pattern UNAVAILABLE = Pattern.compile("(?i)stale|suspended|no server|unreachable");

    /** More than the credentials to which a session can be bound. */
    private static final int ROTATIONS = 10;

    /** Longer than a default session or lease, so that one that is not renewed expires during the mishap. */
    private static final Duration MISHAP_TIME = Duration.ofSeconds(12);

    /** Long enough for one of the rejected applications to retry. */
    private static final Duration RETRY_TIME = Duration.ofSeconds(3);

    private final Deployment cluster;
    private final Fleet fleet;
    private final Invariants invariants;
    private final Transcript transcript;
    private final Build released;
    private final Build latest;
    private final Random random;
    private final Set<String> deployed = new HashSet<>();

    /** The first version of {@code pool.max-size} is 101, and every later one is new. The default is 10. */
    private int lastSize = 100;

    Operator(
            Deployment cluster,
            Fleet fleet,
            Invariants invariants,
            Transcript transcript,
            Build released,
            Build latest,
            Random random) {
        this.cluster = cluster;
        this.fleet = fleet;
        this.invariants = invariants;
        this.transcript = transcript;
        this.released = released;
        this.latest = latest;
        this.random = random;
    }

    void setUp() throws IOException, InterruptedException {
        cluster.create();
        setRules(READ_RULE, LOCK_RULES);
        cluster.run("latchkey put orders/pool.timeout 30s && latchkey put status/created true && mkdir backups");
        createToken("monitoring", "'read server'", Scraper.TOKEN_FILE);
        createToken("backup", "'backup server'", "backup.token");
        put();
        cluster.run("latchkey tokens create orders --role orders --expires 90d >" + Application.TOKEN_FILE);
        fleet.start();
        verify();
    }

    /** Uses the built-in role, or its rules if the run includes the earlier release, which does not have it. */
    private void createToken(String builtIn, String rules, String file) throws IOException, InterruptedException {
        String role = builtIn;
        if (!released.equals(latest)) {
            role += "-job";
            cluster.run("latchkey roles set " + role + " " + rules);
        }
        cluster.run("latchkey tokens create %s --role %s --expires 90d >%s".formatted(builtIn, role, file));
    }

    /** Performs the operation, and waits until every application works again. */
    void perform(Operation operation, Scraper scraper) throws IOException, InterruptedException {
        long start = transcript.now();
        List<Integer> servers = new ArrayList<>(SERVERS);
        Collections.shuffle(servers, random);
        deployed.clear();
        Monitoring monitoring = new Monitoring(scraper, invariants.alerts, operation, start);
        try {
            switch (operation) {
                case UPGRADE -> upgrade(servers);
                case PUBLISH -> change(++lastSize, "latchkey put orders/pool.max-size " + lastSize + " --wait 30s");
                case ROLL_OUT -> rollOut();
                case ROLL_BACK -> change(101, "latchkey rollback orders/pool.max-size 1");
                case DELETE_KEY -> change(10, "latchkey rm orders/pool.max-size");
                case DEPLOY -> deploy(fleet.applications.get(random.nextInt(fleet.applications.size())));
                case RESTART_SERVERS -> restart(servers);
                case REPLACE_SERVER -> {
                    startEmpty(List.of(target(servers)));
                    cluster.until("latchkey status");
                }
                case MOVE_JOURNAL -> moveJournal(target(servers));
                case RENEW_CERTIFICATES -> renewCertificates();
                case BACK_UP -> cluster.run("latchkey backup backups --keep 14 --token-file backup.token");
                case CLEAR_LOCKS -> clearLocks();
                case ROTATE_TOKEN -> {
                    rotateToken("90d");
                    endOverlap();
                }
                case ROTATE_DURING_FAILOVER -> rotateDuringFailover(monitoring);
                case EXPIRE_TOKEN -> expireToken(monitoring);
                case REMOVE_READ_RULE -> replaceReadRule("", monitoring);
                case NARROW_READ_RULE -> replaceReadRule("'read orders/pool.timeout'", monitoring);
                case REMOVE_LOCK_RULE -> removeLockRules(monitoring);
                case FILL_DISK -> fillDisk(target(servers), monitoring);
                case KILL_SERVER -> kill(target(servers), monitoring);
                case RESTORE_ONE_SERVER -> restoreOneServer(target(servers), monitoring);
                case STOP_MAJORITY -> stopMajority(servers.subList(0, 2), monitoring);
                case LOSE_TWO_DISKS -> loseTwoDisks(servers.subList(0, 2), servers.get(2), monitoring);
                case START_EMPTY -> loseDataAndRestore(monitoring);
                case DOWNGRADE -> downgrade(servers);
            }
            verify();
            monitoring.steady();
            fleet.awaitJob(
                    transcript.now() - Duration.ofSeconds(Workload.TICK_SECONDS).toNanos());
            compareHistory(start, operation);
            monitoring.finished();
        } finally {
            invariants.performed(operation, start, transcript.now());
        }
    }

    private void compareHistory(long since, Operation operation) throws IOException, InterruptedException {
        Instant origin = Instant.now().minusNanos(transcript.now());
        List<LockHold> observed = Invariants.holds(transcript.observations()).stream()
                .filter(hold -> hold.end() >= since)
                .toList();
        Instant from = origin.plusNanos(since).minusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        cluster.run("latchkey locks history --since " + from + " --limit 100000 -o json >history.json");
        invariants.history.compare(
                observed, Files.readString(cluster.directory.resolve("history.json")), origin, operation, deployed);
    }

    /** Returns the server that suffers a fault. It is the leader in two of three cases. */
    private int target(List<Integer> servers) throws IOException, InterruptedException {
        return random.nextBoolean() ? leader() : servers.getFirst();
    }

    private int leader() throws IOException, InterruptedException {
        return Integer.parseInt(cluster.run("latchkey status | awk '$2 == \"leader\" { print $1 }'"));
    }

    private void upgrade(List<Integer> servers) throws IOException, InterruptedException {
        cluster.run("latchkey backup backups --keep 14 && latchkey leader transfer --to " + servers.get(2));
        cluster.install(latest);
        replaceVersion(servers);
        deployAll();
    }

    /** Downgrades the clients first, because an older server may reject the requests of newer ones. */
    private void downgrade(List<Integer> servers) throws IOException, InterruptedException {
        cluster.run("latchkey leader transfer --to " + servers.get(2));
        cluster.install(released);
        deployAll();
        replaceVersion(servers);
    }

    private void replaceVersion(List<Integer> servers) throws IOException, InterruptedException {
        for (int id : servers) {
            restart(List.of(id));
            verify();
        }
    }

    private void deployAll() throws IOException, InterruptedException {
        for (Application application : fleet.applications) {
            deploy(application);
            fleet.awaitCalls(transcript.now());
        }
    }

    /** Applies a commit as a CI job does, under a policy that requires evidence from every application. */
    private void rollOut() throws IOException, InterruptedException {
        cluster.run("""
                latchkey namespace orders --steps 1,all --hold 2s --require-rollout true
                latchkey tokens create ci --role editor:orders --expires 1h >ci.token
                mkdir -p git/orders
                printf 30s >git/orders/pool.timeout
                printf %d >git/orders/pool.max-size""".formatted(++lastSize));
        change(lastSize, "latchkey apply -f git --prune --timeout 90s --token-file ci.token");
        cluster.run("latchkey namespace orders --require-rollout false --no-plan");
    }

    /** Ends the minimum hold of another team, which must not affect those of the applications. */
    private void clearLocks() throws IOException, InterruptedException {
        cluster.run("""
                latchkey lock mail/message/1 --try --min-hold 1h -- true
                latchkey memory clear mail/message --reason 'one lock per message' --yes
                latchkey lock mail/message/1 --try -- true""");
    }

    private void deploy(Application application) throws IOException, InterruptedException {
        deployed.add(application.name);
        long start = transcript.now();
        application.deploy();
        invariants.restarted(application.name, start, transcript.now());
    }

    private void restart(List<Integer> servers) throws IOException, InterruptedException {
        for (int id : servers) {
            cluster.stop(id, false);
            cluster.start(List.of(id));
            cluster.until("latchkey status");
        }
    }

    private void startEmpty(List<Integer> servers) throws IOException, InterruptedException {
        erase(servers);
        cluster.start(servers);
    }

    private void erase(List<Integer> servers) throws IOException, InterruptedException {
        for (int id : servers) {
            cluster.stop(id, false);
            cluster.run("cd server-" + id + "/disk && rm -r data && rm -rf log.*");
        }
    }

    private void moveJournal(int id) throws IOException, InterruptedException {
        cluster.stop(id, false);
        cluster.run("""
                cd server-%d
                target=$(mktemp -d "$PWD/disk/log.XXXXXX")
                mv disk/*/journal "$target/"
                sed -i -e '/^  logDir:/d' -e "s|^data:|&\\n  logDir: '$target'|" latchkey.yaml""".formatted(id));
        cluster.start(List.of(id));
        cluster.until("latchkey status");
    }

    private void restoreOneServer(int id, Monitoring monitoring) throws IOException, InterruptedException {
        String file = "one-" + lastSize + ".backup";
        cluster.run("latchkey backup " + file);
        verify();
        erase(List.of(id));
        cluster.run("latchkey restore %s --config server-%d/latchkey.yaml".formatted(file, id));
        cluster.launch(List.of(id));
        cluster.until("latchkey status 2>&1 | grep 'data conflict'");
        verifyDuringMishap();
        monitoring.beforeRepair();
        startEmpty(List.of(id));
    }

    private void renewCertificates() throws IOException, InterruptedException {
        cluster.installRenewedCertificates();
        for (int id : SERVERS) {
            for (int port : List.of(cluster.topology.clientPort(id), cluster.topology.httpPort(id))) {
                cluster.until(
                        "openssl s_client -connect localhost:%d 2>&1 | grep -qF \"$(sed -n 2p server-%d/server.crt)\""
                                .formatted(port, id));
            }
        }
    }

    private void rotateToken(String lifetime) throws IOException, InterruptedException {
        cluster.run("latchkey tokens rotate orders --expires " + lifetime + " >orders.new && mv orders.new "
                + Application.TOKEN_FILE);
    }

    /** Waits only for sessions and leases, so that long polls with the previous secret may still be open. */
    private void endOverlap() throws IOException, InterruptedException {
        cluster.until("latchkey tokens list -o json | grep -q '\"sessions\" *: *0'");
        cluster.run("latchkey tokens end-overlap orders");
    }

    /** Kills the leader during one of the rotations, while the applications switch to the new secret. */
    private void rotateDuringFailover(Monitoring monitoring) throws IOException, InterruptedException {
        int leader = leader();
        int fatal = random.nextInt(ROTATIONS);
        for (int i = 0; i < ROTATIONS; i++) {
            rotateToken("90d");
            if (i == fatal) {
                cluster.stop(leader, true);
            }
            endOverlap();
        }
        monitoring.beforeRepair();
        cluster.start(List.of(leader));
    }

    private void expireToken(Monitoring monitoring) throws IOException, InterruptedException {
        long start = transcript.now();
        rotateToken("3s");
        fleet.awaitStale(start, REJECTED);
        monitoring.steady();
        fleet.awaitLoss(start);
        fleet.awaitReads(transcript.now() + RETRY_TIME.toNanos());
        monitoring.beforeRepair();
        rotateToken("90d");
    }

    private void replaceReadRule(String replacement, Monitoring monitoring) throws IOException, InterruptedException {
        long start = transcript.now();
        setRules(replacement, LOCK_RULES);
        fleet.awaitStale(start, DENIED);
        // This value is published to the applications only by the repair.
        cluster.run("latchkey put orders/pool.max-size " + ++lastSize);
        fleet.awaitCalls(transcript.now());
        monitoring.beforeRepair();
        long repaired = allow(lastSize);
        setRules(READ_RULE, LOCK_RULES);
        fleet.awaitValues(repaired, values(lastSize));
    }

    private void removeLockRules(Monitoring monitoring) throws IOException, InterruptedException {
        long start = transcript.now();
        setRules(READ_RULE, "");
        fleet.awaitFailure(start, DENIED);
        monitoring.steady();
        fleet.awaitValues(put(), values(lastSize));
        fleet.awaitFailure(transcript.now(), DENIED);
        monitoring.beforeRepair();
        setRules(READ_RULE, LOCK_RULES);
    }

    /** Fills the disk beyond the server's threshold, and then completely, which may stop the server. */
    private void fillDisk(int id, Monitoring monitoring) throws IOException, InterruptedException {
        cluster.run("cd server-" + id + "/disk && fallocate -l $(($(stat -fc '%a * %S' .) - 100000000)) filler");
        String writable = "curl -s --cacert ca.crt --oauth2-bearer \"$(cat " + Scraper.TOKEN_FILE + ")\" "
                + cluster.url(id) + "/metrics | grep -q '^latchkey_read_only 0'";
        cluster.until("! " + writable);
        verifyDuringMishap();
        monitoring.beforeRepair();
        cluster.run("! cat /dev/zero >>server-" + id + "/disk/filler");
        verify();
        cluster.run("rm server-" + id + "/disk/filler");
        cluster.start(List.of(id));
        cluster.until(writable);
    }

    private void kill(int id, Monitoring monitoring) throws IOException, InterruptedException {
        cluster.stop(id, true);
        verifyDuringMishap();
        monitoring.beforeRepair();
        cluster.start(List.of(id));
    }

    private void stopMajority(List<Integer> servers, Monitoring monitoring) throws IOException, InterruptedException {
        long start = transcript.now();
        for (int id : servers) {
            cluster.stop(id, random.nextBoolean());
        }
        fleet.awaitLoss(start);
        fleet.awaitStale(start, UNAVAILABLE);
        monitoring.beforeRepair();
        cluster.start(SERVERS);
    }

    private void loseTwoDisks(List<Integer> lost, int survivor, Monitoring monitoring)
            throws IOException, InterruptedException {
        long start = transcript.now();
        erase(lost);
        cluster.launch(lost);
        fleet.awaitLoss(start);
        fleet.awaitStale(start, UNAVAILABLE);
        // A production server listens on more than loopback, and may restart before the operator arrives.
        String config = " server-" + survivor + "/latchkey.yaml";
        cluster.stop(survivor, random.nextBoolean());
        cluster.run(
                "sed -i '/^http:/,/address:/s/address:.*/address: 0.0.0.0/'" + config + " && grep -F 0.0.0.0" + config);
        cluster.launch(List.of(survivor));
        String onSurvivor =
                " --api %s --token-file server-%d/disk/data/admin.key".formatted(cluster.url(survivor), survivor);
        cluster.until(
                "latchkey status" + onSurvivor + " 2>&1 | grep 'server " + survivor + ", which has the only copy'");
        monitoring.beforeRepair();
        cluster.run("latchkey backup survivor.backup --without-leader" + onSurvivor);
        erase(SERVERS); // The survivor may have sent its data to the others before it stopped leading.
        cluster.run("sed -i 's/address: 0.0.0.0/address: 127.0.0.1/'" + config);
        cluster.run("sed -i \"s|^bootstrap:|&\\n  backupFile: '$PWD/survivor.backup'|\" server-*/latchkey.yaml");
        cluster.start(SERVERS);
        cluster.run("latchkey get orders/pool.max-size | grep -x " + lastSize);
        awaitLockPause();
        // Otherwise a later start-empty would restore this backup.
        cluster.run("sed -i /backupFile:/d server-*/latchkey.yaml");
    }

    private void loseDataAndRestore(Monitoring monitoring) throws IOException, InterruptedException {
        int backedUp = lastSize;
        String file = "size-" + backedUp + ".backup";
        cluster.run("latchkey backup " + file);
        verify();
        long start = transcript.now();
        startEmpty(SERVERS);
        fleet.awaitLoss(start);
        fleet.awaitStale(start, REJECTED);
        monitoring.beforeRepair();
        for (int id : SERVERS) {
            cluster.stop(id, false);
        }
        for (int id : SERVERS) {
            cluster.run("latchkey restore %s --replace --config server-%d/latchkey.yaml".formatted(file, id));
        }
        long restored = allow(backedUp);
        cluster.start(SERVERS);
        fleet.awaitValues(restored, values(backedUp));
        awaitLockPause();
    }

    /** A restored cluster reports that it grants no locks, and starts to grant them without an operator. */
    private void awaitLockPause() throws IOException, InterruptedException {
        cluster.run("latchkey status >status.txt 2>&1; grep 'grants no locks' status.txt");
        cluster.until("latchkey status >status.txt 2>&1 && ! grep 'grants no locks' status.txt");
    }

    private void verifyDuringMishap() throws IOException, InterruptedException {
        long start = transcript.now();
        verify();
        fleet.awaitCalls(start + MISHAP_TIME.toNanos());
    }

    /** Checks that every application gets its locks and receives a new value. */
    private void verify() throws IOException, InterruptedException {
        fleet.awaitCalls(transcript.now());
        fleet.awaitValues(put(), values(lastSize));
    }

    private void setRules(String read, String lock) throws IOException, InterruptedException {
        cluster.run("latchkey roles set orders 'write status/' " + read + " " + lock);
    }

    /** Publishes a new value, and returns the time from which applications may use it. */
    private long put() throws IOException, InterruptedException {
        long start = allow(++lastSize);
        cluster.run("latchkey put orders/pool.max-size " + lastSize);
        return start;
    }

    private void change(int size, String command) throws IOException, InterruptedException {
        long start = allow(size);
        cluster.run(command);
        fleet.awaitValues(start, values(size));
    }

    private long allow(int size) {
        long now = transcript.now();
        invariants.published(now, values(size));
        return now;
    }

    private static String values(int size) {
        return size + "/30s";
    }
}
