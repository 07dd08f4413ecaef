package io.latchkey.zab.sim;

import io.latchkey.server.common.IpNetwork;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.delivery.GrayWrite;
import io.latchkey.zab.tree.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Starts, retargets, aborts and promotes gray releases through any server, with the production transactions. */
final class GrayOperator {
    private static final String NAMESPACE = PublishedValues.NAMESPACE;

    /** Only a promotion publishes the last key. */
    private static final List<String> KEYS = List.of("a", "c", "g");

    private final Simulation sim;
    private final SimRandom random;
    private int lastValue;

    GrayOperator(Simulation sim, SimRandom random) {
        this.sim = sim;
        this.random = random;
    }

    /** The leader rejects the change if the server's tree was outdated. */
    void change() {
        SimNode server = random.of(sim.nodes());
        server.step(() -> {
            ConfigTree config = new ConfigTree(server.tree());
            if (server.isServing() && config.hasNamespace(NAMESPACE)) {
                GrayWrite write = next(GrayReleaseStore.read(config.tree(), NAMESPACE));
                server.engine()
                        .submitAsServer(new Request.Multi(
                                write.plan(config, Provenance.SERVER).requests()));
            }
        });
    }

    private GrayWrite next(List<GrayRelease> active) {
        if (active.isEmpty() || (active.size() == 1 && random.oneIn(3))) {
            int first = random.below(KEYS.size());
            List<GrayRelease.Item> items = KEYS.subList(first, random.between(first + 1, KEYS.size())).stream()
                    .map(this::item)
                    .toList();
            return new GrayWrite.Start(NAMESPACE, audience(), 0, items, 0);
        }
        int number = random.of(active).number();
        return switch (random.below(3)) {
            case 0 -> new GrayWrite.ChangeAudience(NAMESPACE, number, audience(), -1);
            case 1 -> new GrayWrite.Abort(NAMESPACE, number);
            default -> new GrayWrite.Promote(NAMESPACE, number, new GrayWrite.ExpectedVersions(Map.of(), true));
        };
    }

    private GrayRelease.Item item(String key) {
        byte[] value = random.oneIn(5) ? null : ("gray value " + ++lastValue).getBytes(StandardCharsets.UTF_8);
        return new GrayRelease.Item(new ConfigKey(NAMESPACE, key), value, GrayRelease.Item.ANY);
    }

    private GrayTargeting audience() {
        List<String> ranges = random.oneIn(3)
                ? List.of(PublishedValues.range(1), PublishedValues.range(2))
                : List.of(PublishedValues.range(random.between(1, 2)));
        return new GrayTargeting(Map.of(), ranges.stream().map(IpNetwork::new).toList(), GrayTargeting.ALL);
    }
}
