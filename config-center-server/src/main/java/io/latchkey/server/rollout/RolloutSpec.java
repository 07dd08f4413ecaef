package io.latchkey.server.rollout;

import io.latchkey.server.config.write.Provenance;
import java.util.List;

/**
 * What a rollout was requested to do.
 *
 * @param provenance the request that created it
 */
public record RolloutSpec(List<Key> keys, RolloutPlan plan, Provenance provenance) {
    public RolloutSpec {
        keys = List.copyOf(keys);
    }

    public List<String> keyNames() {
        return keys.stream().map(Key::name).toList();
    }

    /**
     * @param base the live version that the rollout replaces, or 0 if there was none
     * @param follows the version, which may be a deletion, that an earlier schedule of this key has published; or 0
     */
    public record Key(String name, boolean delete, int base, int follows) {}
}
