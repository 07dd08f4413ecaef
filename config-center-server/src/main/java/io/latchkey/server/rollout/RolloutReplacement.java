package io.latchkey.server.rollout;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.GrayWrite;
import io.latchkey.zab.tree.Request;
import java.util.Collection;
import java.util.List;

/** A new rollout, planned as if the one in progress had been aborted. It is only for dry runs. */
public record RolloutReplacement(ConfigWrite start, int replaced) implements ConfigWrite {
    @Override
    public String namespace() {
        return start.namespace();
    }

    @Override
    public Collection<String> keys(ConfigTree config) {
        return start.keys(config);
    }

    @Override
    public Collection<String> suppliedKeys() {
        return start.suppliedKeys();
    }

    @Override
    public boolean isExpensive() {
        return true;
    }

    @Override
    public List<Request> prerequisites(ConfigTree config, Provenance by) {
        return GrayReleaseStore.read(config.tree(), namespace()).stream()
                .filter(gray -> gray.rollout() == replaced)
                .flatMap(gray -> new GrayWrite.Abort(namespace(), gray.number()).plan(config, by).requests().stream())
                .toList();
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        return start.plan(config, by);
    }
}
