package io.latchkey.zab.sim;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryGossip;
import io.latchkey.server.delivery.DeliveryReport;
import io.latchkey.server.delivery.DeliveryState;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.ExpectedValues;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.LastChange;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Exchanges the servers' delivery gossip, and checks the delivery status that each would report after every event. */
final class DeliveryChecks {
    private static final String CHECKER = "DeliveryStatus";
    private static final String NAMESPACE = PublishedValues.NAMESPACE;
    private static final int GOSSIP_MS = 100;

    private final Simulation sim;
    private final List<SimSubscriber> subscribers;
    private final Verdict verdict;
    private final List<Server> servers = new ArrayList<>();
    private long lastLink;

    /** A server, for as long as it serves without interruption. */
    private final class Server {
        final SimNode node;
        final DeliveryTable table;
        final DeliveryGossip gossip;
        final long link = ++lastLink;
        long checkedRevision;
        long checkedZxid;

        Server(SimNode node) {
            this.node = node;
            table = node.clientPort().deliveries();
            gossip = new DeliveryGossip(table);
        }

        boolean isServing() {
            return node.isServing() && node.clientPort().deliveries() == table;
        }
    }

    DeliveryChecks(Simulation sim, List<SimSubscriber> subscribers) {
        this.sim = sim;
        this.subscribers = subscribers;
        verdict = new Verdict(sim.clock());
    }

    void start() {
        gossip();
        sim.clock().afterEachEvent(() -> servers.forEach(this::check));
    }

    private void gossip() {
        for (Server gone : servers.stream().filter(each -> !each.isServing()).toList()) {
            servers.remove(gone);
            for (Server other : servers) {
                other.gossip.onPeerLost(gone.node.id());
                gone.gossip.onPeerLost(other.node.id());
            }
        }
        for (SimNode node : sim.nodes()) {
            if (node.isServing() && servers.stream().noneMatch(each -> each.node == node)) {
                servers.add(new Server(node));
            }
        }
        for (Server from : servers) {
            for (Server to : servers) {
                if (from != to) {
                    from.gossip
                            .pendingMessages(to.node.id(), to.link)
                            .forEach(piece -> to.gossip.onMessage(from.node.id(), piece));
                }
            }
        }
        sim.clock().after(GOSSIP_MS, this::gossip);
    }

    private void check(Server server) {
        if (!server.isServing()) {
            return;
        }
        long zxid = sim.published().changedAt(server.node.tree().zxid());
        if (server.checkedZxid == zxid && server.checkedRevision == server.table.revision()) {
            return;
        }
        server.checkedZxid = zxid;
        server.checkedRevision = server.table.revision();
        Map<String, String> reported = reportedAsApplied(server);
        for (SimSubscriber subscriber : subscribers) {
            String address = reported.get(subscriber.name());
            verdict.that(
                    address == null || zxid == 0 || subscriber.hasApplied(zxid, address),
                    CHECKER,
                    () -> server.node + " reports " + Zxid.toString(zxid) + " as applied on " + address
                            + ", but the listener has not read it; " + subscriber);
        }
    }

    /** Returns whether every server reports that every subscriber has applied its values. */
    boolean hasConverged() {
        return !servers.isEmpty()
                && servers.stream().allMatch(server -> server.isServing() && listsAll(reportedAsApplied(server)));
    }

    private boolean listsAll(Map<String, String> reported) {
        return subscribers.stream().allMatch(each -> each.isConnectedFrom(reported.getOrDefault(each.name(), "none")));
    }

    /** Returns the addresses by instance. */
    private static Map<String, String> reportedAsApplied(Server server) {
        DataTree tree = server.node.tree();
        return DeliveryReport.of(server.table.of(tree, NAMESPACE), new AllKeys(tree)).clients().stream()
                .filter(client -> client.state() == DeliveryState.APPLIED)
                .map(client -> client.known().subscriber())
                .collect(Collectors.toMap(ConfigSubscriber::instance, ConfigSubscriber::address));
    }

    @Override
    public String toString() {
        return "the servers report as applied "
                + servers.stream()
                        .filter(Server::isServing)
                        .map(DeliveryChecks::reportedAsApplied)
                        .toList();
    }

    /** Stands in for the query of the HTTP route. A canary that has its gray values counts as applied. */
    private record AllKeys(DataTree tree) implements ExpectedValues {
        @Override
        public LastChange lastFor(ConfigSubscriber subscriber) {
            return new LastChange(PublishedValues.lastChange(tree), 0);
        }

        @Override
        public Integer version(String key) {
            return new ConfigTree(tree).version(new ConfigKey(NAMESPACE, key));
        }

        @Override
        public Map<String, Integer> gray(ConfigSubscriber subscriber) {
            return Map.of();
        }

        @Override
        public long grayZxid(SubscriberEntry known) {
            return GrayReleaseStore.changedAt(tree, NAMESPACE);
        }
    }
}
