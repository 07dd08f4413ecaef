package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authz.PermissionTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The permission that each endpoint requires, according to {@code x-permission} in openapi.yaml. */
public final class EndpointPermissions {
    private EndpointPermissions() {}

    /**
     * The endpoints that require the same permission.
     *
     * @param requests the method and path of each endpoint, without {@code /api/v1}
     */
    public record Group(String permission, List<String> requests) {
        /** Returns a sufficient rule, as in {@link PermissionTable}, or an empty string if none is required. */
        public String rule() {
            return signedIn() && !permission.equals("authenticated") ? PermissionTable.rule(permission) : "";
        }

        public boolean signedIn() {
            return !permission.equals("none");
        }
    }

    public static List<Group> read() {
        Map<String, Group> groups = new LinkedHashMap<>();
        for (OpenApiDocument.Operation operation : OpenApiDocument.operations()) {
            String request = operation.method() + " " + operation.path().replaceFirst("^/api/v1", "");
            String permission = operation.definition().getString("x-permission");
            assertThat(permission)
                    .as("x-permission of %s in openapi.yaml", request)
                    .isNotBlank();
            groups.computeIfAbsent(permission, key -> new Group(key, new ArrayList<>()))
                    .requests()
                    .add(request);
        }
        return List.copyOf(groups.values());
    }
}
