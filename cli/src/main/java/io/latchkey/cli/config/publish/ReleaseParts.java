package io.latchkey.cli.config.publish;

import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.plan.Parts;
import io.latchkey.server.api.plan.PartsRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Has the server divide steps into releases. */
public final class ReleaseParts {
    private ReleaseParts() {}

    public static List<List<ChangePlan.Step>> request(
            ApiClient client, KeyName to, List<ChangePlan.Step> steps, Attribution by, boolean drafts)
            throws InterruptedException {
        List<List<ChangePlan.Step>> parts = new ArrayList<>();
        for (List<ChangePlan.Step> rest = steps; !rest.isEmpty(); ) {
            List<PartsRequest.Size> sizes = KeyChange.leading(rest, step -> KeyChange.requestBytes(step.key())).stream()
                    .map(step -> new PartsRequest.Size(step.key(), step.value() == null ? 0 : step.value().length))
                    .toList();
            PartsRequest body = new PartsRequest(by.author(), by.comment(), drafts, sizes);
            List<Integer> counts = client.checkWrite(
                            to.namespaceApiPath() + "/plan/parts", body, Duration.ZERO, Parts.class)
                    .counts();
            // A request holds more than one release, and its last part may have room for the steps that follow.
            for (int count : sizes.size() == rest.size() ? counts : counts.subList(0, Math.max(1, counts.size() - 1))) {
                parts.add(rest.subList(0, count));
                rest = rest.subList(count, rest.size());
            }
        }
        return parts;
    }
}
