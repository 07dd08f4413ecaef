package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.FaultProxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.framework.recipes.nodes.GroupMember;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Elections, groups and semaphore mutexes that Curator and this client use at the same time. */
class CuratorRecipesTest extends ClientTestBase {
    private static final String PATH = "/elections/scheduler";

    private CuratorFramework curator;

    @BeforeEach
    void connect() {
        curator = bench.curator();
    }

    /** Returns the opcode of the request that creates an entry. */
    int createOpcode() {
        return FaultProxy.CREATE;
    }

    private void awaitEntries(int count) throws Exception {
        until(count + " entries", () -> bench.server.children(PATH).size() == count);
    }

    /** Either kind of latch. */
    private record Candidate(String id, java.util.function.BooleanSupplier leads, AutoCloseable handle) {}

    private Candidate startCurator(String id) throws Exception {
        var latch = new org.apache.curator.framework.recipes.leader.LeaderLatch(curator, PATH, id);
        latch.start();
        return new Candidate(id, latch::hasLeadership, latch);
    }

    private static Candidate start(LockClient client, String id) {
        LeaderLatch latch = client.leaderLatch("scheduler", id);
        latch.start();
        return new Candidate(id, latch::hasLeadership, latch);
    }

    /** Closes the candidates one at a time, and checks that each leads alone and that both libraries agree. */
    private void assertServedInOrder(List<Candidate> queue, LockClient client) throws Exception {
        var theirView = new org.apache.curator.framework.recipes.leader.LeaderLatch(curator, PATH);
        LeaderLatch ourView = client.leaderLatch("scheduler");
        for (int i = 0; i < queue.size(); i++) {
            Candidate first = queue.get(i);
            List<Candidate> rest = queue.subList(i, queue.size());
            until(first.id() + " leads", first.leads());
            awaitEntries(rest.size());
            List<String> ids = rest.stream().map(Candidate::id).toList();
            assertThat(ourView.getParticipants()).extracting(Participant::getId).isEqualTo(ids);
            assertThat(ourView.getLeader()).isEqualTo(new Participant(first.id(), true));
            assertThat(get(client.election("scheduler").current()).orElseThrow().owner())
                    .isEqualTo(first.id());
            catchUp(curator);
            assertThat(theirView.getParticipants())
                    .extracting(each -> each.getId())
                    .isEqualTo(ids);
            assertThat(rest).filteredOn(each -> each.leads().getAsBoolean()).containsExactly(first);
            first.handle().close();
        }
        awaitEntries(0);
        assertThat(ourView.getLeader()).isEqualTo(new Participant("", false));
    }

    @Test
    void latches_of_both_libraries_lead_one_at_a_time_in_fifo_order() throws Exception {
        LockClient client = bench.direct();
        for (String kinds : List.of("CLCCLLC", "LCLLCCL")) {
            List<Candidate> queue = new ArrayList<>();
            for (char kind : kinds.toCharArray()) {
                String id = kind + "" + queue.size();
                queue.add(kind == 'C' ? startCurator(id) : start(client, id));
                awaitEntries(queue.size());
            }
            assertServedInOrder(queue, client);
        }
    }

    @Test
    void a_candidate_rejoins_if_a_curator_latch_joins_while_its_entry_is_being_created() throws Exception {
        Candidate first = startCurator("first");
        awaitEntries(1);
        LockClient client = bench.behindProxy();
        bench.proxy.holdNextRequest(createOpcode());
        Candidate third = start(client, "third");
        until("the request is held", bench.proxy::held);
        Candidate second = startCurator("second");
        awaitEntries(2);
        bench.proxy.heal();
        until(
                "the entry has the new rank",
                () -> bench.server.children(PATH).stream().anyMatch(name -> name.contains("latch-0000000001-")));
        assertServedInOrder(List.of(first, second, third), client);
    }

    @Test
    void a_candidate_behind_a_curator_latch_rejoins_after_its_session_expires() throws Exception {
        Candidate first = startCurator("first");
        awaitEntries(1);
        LockClient client = bench.direct();
        Candidate second = start(client, "second");
        awaitEntries(2);
        List<String> before = bench.server.children(PATH);
        bench.server.expire(client.core.session().serverSession().id());
        until("a new entry exists", () -> !before.containsAll(bench.server.children(PATH)));
        assertServedInOrder(List.of(first, second), client);
    }

    @Test
    void latch_queues_behind_an_entry_in_the_format_of_older_client_versions() throws Exception {
        String released = curator.create()
                .creatingParentsIfNeeded()
                .withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
                .forPath(
                        PATH + "/_c_00000000-0000-8000-8000-000000000000-candidate-lock-",
                        "old".getBytes(StandardCharsets.UTF_8));
        LeaderLatch latch = bench.direct().leaderLatch("scheduler", "new");
        latch.start();
        awaitEntries(2);
        assertThat(latch.getId()).isEqualTo("new");
        assertThat(latch.getParticipants())
                .containsExactly(new Participant("old", true), new Participant("new", false));
        assertThat(latch.hasLeadership()).isFalse();
        curator.delete().forPath(released);
        latch.await();
        assertThat(bench.server.children(PATH)).singleElement().asString().matches("_c_.*-candidate-lock-\\d{10}");
    }

    @Test
    void curator_leader_selector_and_latches_lead_in_fifo_order() throws Exception {
        LockClient client = bench.direct();
        Candidate first = start(client, "first");
        until("the first candidate leads", first.leads());
        CompletableFuture<Void> selected = new CompletableFuture<>();
        CompletableFuture<Void> finished = new CompletableFuture<>();
        try (LeaderSelector selector = new LeaderSelector(curator, PATH, new LeaderSelectorListenerAdapter() {
            @Override
            public void takeLeadership(CuratorFramework unused) throws Exception {
                selected.complete(null);
                get(finished);
            }
        })) {
            selector.start();
            awaitEntries(2);
            Candidate third = start(client, "third");
            awaitEntries(3);
            assertThat(selector.getLeader().getId()).isEqualTo("first");
            assertThat(selected).isNotDone();
            first.handle().close();
            get(selected);
            assertThat(catchUp(client).election("scheduler").participants()).hasSize(2);
            assertThat(third.leads().getAsBoolean()).isFalse();
            finished.complete(null);
            until("the third candidate leads", third.leads());
        }
    }

    @Test
    void a_semaphore_mutex_and_a_semaphore_with_one_permit_exclude_each_other() throws Exception {
        InterProcessSemaphoreMutex theirs = new InterProcessSemaphoreMutex(curator, "/locks/door");
        LockClient client = bench.direct();
        DSemaphore ours = client.semaphore("door", 1);
        LockLease lease = ours.acquire();
        assertThat(theirs.acquire(50, TimeUnit.MILLISECONDS)).isFalse();
        lease.release();
        theirs.acquire();
        catchUp(client);
        assertThat(ours.tryAcquire()).isEmpty();
        theirs.release();
        ours.acquire().close();
    }

    @Test
    void group_members_of_both_libraries_see_each_other() throws Exception {
        DGroup group = bench.direct().group("workers");
        Membership ours = group.join(new byte[] {1});
        try (GroupMember theirs = new GroupMember(curator, "/locks/_groups/workers", "curator", new byte[] {2});
                GroupView view = group.members()) {
            theirs.start();
            until(
                    "both clients see two members",
                    () -> view.snapshot().size() == 2
                            && theirs.getCurrentMembers().size() == 2);
            assertThat(view.snapshot().get("curator")).containsExactly(2);
            assertThat(theirs.getCurrentMembers().get(ours.id())).containsExactly(1);
        }
    }
}
