package io.latchkey.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.cluster.MemberList;
import io.latchkey.server.api.cluster.ServerInfo;
import io.latchkey.server.api.cluster.ServerInfo.Kind;
import io.latchkey.server.api.cluster.ServerInfo.State;
import io.latchkey.server.api.cluster.ServerRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private static final Planner THREE = new Planner(3);
    private static final Set<Integer> ONE_TO_THREE = Set.of(1, 2, 3);
    private static final Set<Integer> ONE_TO_FIVE = Set.of(1, 2, 3, 4, 5);

    /** Each letter is a pod: o outdated, n new, upper case if ready, and a hyphen if missing. */
    private static List<Pod> pods(String states) {
        List<Pod> pods = new ArrayList<>();
        for (int i = 0; i < states.length(); i++) {
            char state = states.charAt(i);
            if (state != '-') {
                pods.add(new Pod(i + 1, "uid", Character.isUpperCase(state), Character.toLowerCase(state) == 'o'));
            }
        }
        return pods;
    }

    private static Membership cluster(Set<Integer> members, Set<Integer> healthy, int leader) {
        return new Membership(7, false, new TreeSet<>(members), healthy, leader);
    }

    private static Membership healthy(int leader) {
        return cluster(ONE_TO_THREE, ONE_TO_THREE, leader);
    }

    private static int evicted(Step step) {
        assertThat(step).isInstanceOf(Step.Evict.class);
        return ((Step.Evict) step).pod().serverId();
    }

    @Test
    void followers_are_replaced_first_and_the_leader_transfers_leadership() {
        assertThat(evicted(THREE.next(pods("OOO"), healthy(3)))).isEqualTo(2);
        assertThat(evicted(THREE.next(pods("ONO"), healthy(3)))).isEqualTo(1);
        assertThat(THREE.next(pods("NNO"), healthy(3))).isEqualTo(new Step.TransferLeadership(3));
        assertThat(evicted(THREE.next(pods("NNO"), healthy(1)))).isEqualTo(3);
        assertThat(THREE.next(pods("NNN"), healthy(1))).isEqualTo(new Step.Done());
    }

    @Test
    void a_single_server_is_replaced_without_a_transfer() {
        assertThat(evicted(new Planner(1).next(pods("O"), cluster(Set.of(1), Set.of(1), 1))))
                .isEqualTo(1);
    }

    @Test
    void no_running_server_is_evicted_while_kubernetes_or_the_cluster_reports_a_problem() {
        Membership changing = new Membership(7, true, new TreeSet<>(ONE_TO_THREE), ONE_TO_THREE, 2);
        assertThat(List.of(
                        THREE.next(pods("nOO"), healthy(2)),
                        THREE.next(pods("-OO"), healthy(2)),
                        THREE.next(pods("OOO"), cluster(ONE_TO_THREE, Set.of(2, 3), 2)),
                        THREE.next(pods("OOO"), healthy(0)),
                        THREE.next(pods("OOO"), changing),
                        THREE.next(pods("OOO"), null)))
                .hasOnlyElementsOfType(Step.Wait.class);
    }

    @Test
    void an_outdated_pod_that_is_down_is_replaced_even_without_a_quorum() {
        assertThat(evicted(THREE.next(pods("oOO"), cluster(ONE_TO_THREE, Set.of(2, 3), 2))))
                .isEqualTo(1);
        assertThat(evicted(THREE.next(pods("noo"), null))).isEqualTo(2);
    }

    @Test
    void a_server_whose_readiness_probe_lags_is_not_treated_as_down() {
        assertThat(THREE.next(pods("ooO"), healthy(3))).isInstanceOf(Step.Wait.class);
    }

    @Test
    void new_servers_become_members_once_all_have_caught_up() {
        Planner five = new Planner(5);
        assertThat(five.next(pods("NNNNN"), cluster(ONE_TO_THREE, Set.of(1, 2, 3, 4), 1)))
                .isInstanceOf(Step.Wait.class);
        assertThat(five.next(pods("NNNNN"), cluster(ONE_TO_THREE, ONE_TO_FIVE, 1)))
                .isEqualTo(new Step.SetMembers(7, List.of(1, 2, 3, 4, 5)));
    }

    @Test
    void a_surplus_server_keeps_voting_until_the_remaining_servers_have_a_quorum_without_it() {
        assertThat(THREE.leave(5, cluster(ONE_TO_FIVE, Set.of(3, 4, 5), 3))).isInstanceOf(Step.Wait.class);
        assertThat(THREE.leave(5, cluster(ONE_TO_FIVE, Set.of(2, 3, 4, 5), 3)))
                .isEqualTo(new Step.SetMembers(7, List.of(1, 2, 3)));
        assertThat(THREE.leave(5, new Membership(8, true, new TreeSet<>(ONE_TO_THREE), ONE_TO_FIVE, 3)))
                .isInstanceOf(Step.Wait.class);
        assertThat(THREE.leave(5, healthy(3))).isEqualTo(new Step.Done());
        assertThat(THREE.leave(5, null)).isEqualTo(new Step.Done());
    }

    @Test
    void restarting_a_server_or_stopping_all_of_them_removes_no_member() {
        assertThat(THREE.isSurplus(4)).isTrue();
        assertThat(THREE.isSurplus(3)).isFalse();
        assertThat(new Planner(0).isSurplus(3)).isFalse();
        assertThat(new Planner(0).next(List.of(), healthy(1))).isInstanceOf(Step.Wait.class);
    }

    @Test
    void the_initial_members_are_stored_before_the_peer_list_changes() {
        Membership initial = new Membership(0, false, new TreeSet<>(ONE_TO_THREE), ONE_TO_THREE, 1);
        Step store = new Step.SetMembers(0, List.of(1, 2, 3));
        assertThat(THREE.next(pods("NNN"), initial)).isEqualTo(store);
    }

    @Test
    void a_server_that_is_synchronizing_or_has_a_stalled_disk_is_not_healthy() throws Exception {
        Membership parsed = Membership.of(new MemberList(
                7,
                "1",
                false,
                List.of(
                        server(1, Kind.VOTER, ServerRole.LEADING, State.UP, false),
                                server(2, Kind.VOTER, ServerRole.FOLLOWING, State.SYNCHRONIZING, false),
                        server(3, Kind.VOTER, ServerRole.FOLLOWING, State.UP, true),
                                server(4, Kind.NONE, ServerRole.FOLLOWING, State.UP, false))));
        assertThat(parsed).isEqualTo(cluster(ONE_TO_THREE, Set.of(1, 4), 1));
    }

    private static ServerInfo server(int id, Kind kind, ServerRole role, State state, boolean stalled) {
        return new ServerInfo(
                id, kind, role, state, null, null, null, new ServerInfo.Disk(false, stalled), false, null);
    }
}
