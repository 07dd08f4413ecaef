package io.latchkey.compat.apollo;

import io.latchkey.compat.common.ClientDescriptor;
import io.latchkey.compat.common.DeliveredKeys;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.testing.FuzzTarget;
import java.util.List;

/** Fuzz target for the parameters of Apollo clients. */
public final class ApolloFuzzTarget {
    private ApolloFuzzTarget() {}

    public static FuzzTarget create() {
        return FuzzTarget.anyOf(
                FuzzTarget.ofText(
                        ApolloFuzzTarget::readNotifications,
                        "[{\"namespaceName\":\"db.properties\",\"notificationId\":-1,\"messages\":null}, {}]"),
                FuzzTarget.ofText(
                        releaseKey -> !DeliveredKeys.parse(releaseKey).names().isEmpty(),
                        "hash" + new DeliveredKeys(List.of("shop/a", "shop/b")).suffix()),
                FuzzTarget.ofText(label -> !ClientDescriptor.labels(label).isEmpty(), "zone=a, rack=2"));
    }

    private static boolean readNotifications(String text) {
        try {
            ApolloNameResolver.parseNotifications(text).forEach((name, id) -> {
                ApolloNameResolver.resolveCase(ApolloNameResolver.stripExtension(name), List.of("DB/url"));
                NotificationId.toZxid(id, 1);
            });
            return true;
        } catch (ProblemException e) {
            return false;
        }
    }
}
