package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Java clients with the default session timeout load and resume a namespace over a shared link, on virtual time. */
class SlowLinkTest {
    private static final int SESSION_TIMEOUT_MS = 10_000;

    private final Simulation sim = new Simulation(
            new Plan(new Setup(1, 3, FaultProfile.MIXED), 0, List.of(), List.of(), List.of(), Integer.MAX_VALUE),
            Mutation.NONE,
            false);
    private final SimRandom random = SimRandom.of(1, SimRandom.Of.WORKLOADS, 1);
    private final List<ClientProcess> processes = new ArrayList<>();
    private final List<SimSubscriber> subscribers = new ArrayList<>();
    private ClientProcess publisher;
    private ConfigClient client;

    @BeforeEach
    void start() {
        sim.start();
        publisher = newProcess();
        publisher.connect(SESSION_TIMEOUT_MS, opened -> client = ConfigClient.sharing(opened));
        within(10_000, publisher::isIdle);
    }

    private ClientProcess newProcess() {
        ClientProcess process = new ClientProcess(sim, random, 0);
        process.endFaults();
        process.heal(sim.nodes());
        return process;
    }

    private void run(int ms) {
        sim.clock().runUntil(sim.clock().nowMs() + ms);
    }

    private void within(int ms, BooleanSupplier condition) {
        for (int left = ms; left > 0 && !condition.getAsBoolean(); left -= 100) {
            run(100);
        }
        assertThat(condition.getAsBoolean()).as("within %d virtual ms", ms).isTrue();
    }

    private void publish(int keys, int bytes) {
        publisher.arrive(() -> {
            ConfigRelease release = client.release();
            for (int i = 0; i < keys; i++) {
                release = release.put(PublishedValues.NAMESPACE + "/key" + i, "x".repeat(bytes));
            }
            publisher.await(
                    release.publish(), (zxid, failure) -> assertThat(failure).isNull());
        });
        within(10_000, publisher::isIdle);
    }

    private SlowLink subscribe(int count, int bytesPerMs) {
        SlowLink link = new SlowLink(sim.clock(), bytesPerMs);
        for (int i = 0; i < count; i++) {
            ClientProcess process = newProcess();
            process.setLink(link);
            processes.add(process);
            subscribers.add(new SimSubscriber(process, "subscriber " + i));
            subscribers.get(i).start(SESSION_TIMEOUT_MS);
        }
        within(10_000, () -> !sessions().contains(0L));
        return link;
    }

    private List<Long> sessions() {
        return processes.stream().map(ClientProcess::session).toList();
    }

    private boolean allCurrent() {
        return subscribers.stream().allMatch(SimSubscriber::isCurrent);
    }

    @ParameterizedTest
    @CsvSource({"5, 125, 50, 10000", "1, 5, 1, 60000", "1, 3, 100, 1000"})
    void first_load_and_large_release_take_less_than_twice_the_transfer_time_and_keep_the_session(
            int clients, int bytesPerMs, int keys, int bytes) {
        int transferMs = clients * keys * bytes / bytesPerMs;
        publish(keys, bytes);
        subscribe(clients, bytesPerMs);
        List<Long> first = sessions();
        within(2 * transferMs, this::allCurrent);
        run(2_000);
        publish(keys, bytes + 1);
        within(2 * transferMs, this::allCurrent);
        assertThat(sessions()).isEqualTo(first);
    }

    @Test
    void new_session_transfers_only_what_the_client_missed() {
        publish(20, 10_000);
        SlowLink link = subscribe(3, 1_250);
        within(10_000, this::allCurrent);
        List<Long> first = sessions();
        long loaded = link.carriedBytes();

        processes.forEach(process -> process.cutFrom(sim.nodes()));
        run(12_000);
        publish(1, 10);
        processes.forEach(process -> process.heal(sim.nodes()));

        within(5_000, this::allCurrent);
        assertThat(sessions()).doesNotContainAnyElementsOf(first);
        assertThat(link.carriedBytes() - loaded).isLessThan(10_000);
    }

    @Test
    void first_load_continues_on_the_next_connection_and_includes_changes_to_keys_already_received() {
        publish(50, 10_000);
        subscribe(1, 50);
        ClientProcess process = processes.get(0);
        for (int connections = 1; !allCurrent(); connections++) {
            assertThat(connections).isLessThan(15);
            process.arrive(process::disconnect);
            publish(1, connections);
            run(2_000);
        }
    }
}
