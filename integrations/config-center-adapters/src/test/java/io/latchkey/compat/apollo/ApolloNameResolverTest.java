package io.latchkey.compat.apollo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.http.support.ProblemException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApolloNameResolverTest {
    @Test
    void null_notification_is_a_bad_request() {
        assertThatThrownBy(() -> ApolloNameResolver.parseNotifications("[null]"))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        problem -> assertThat(problem.status()).isEqualTo(400));
    }

    @Test
    void null_fields_of_a_notification_count_as_absent() {
        assertThat(ApolloNameResolver.parseNotifications("[{\"namespaceName\":null,\"notificationId\":null}]"))
                .isEqualTo(Map.of("application", -1L));
    }
}
