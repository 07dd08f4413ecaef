package io.latchkey.testing.model;

import static java.util.Map.entry;

import io.latchkey.protocol.OpCode;
import io.latchkey.server.http.ApiOperations;
import io.latchkey.server.http.support.Endpoint;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Requires a generator or a stated exemption for every HTTP endpoint and every operation of the client port. */
final class Coverage {
    /** The reasons, by a pattern for the method and path template, or for the name of a client port operation. */
    private static final Map<String, String> EXEMPTIONS = Map.ofEntries(
            entry(
                    "(PUT|DELETE) /api/v1/namespaces/\\{namespace}/editors/.*",
                    "shows who has an editor open, and stores nothing"),
            entry("POST /api/v1/cluster/backup", "records only a time for the metrics"),
            entry(".* /api/v1/clusters.*", "forwards to another cluster, which applies its own controls"),
            entry(".* /api/v1/cluster/(members.*|leader|figures)", "concerns only the membership and its metrics"),
            entry(
                    "GET (/api/v1/(ports|services|sessions|tree/watches)|/commands.*)",
                    "lists connections and registrations, not values"),
            entry("POST .*/property-changes", "compares the values in the request, and returns no stored value"),
            entry("GET /(livez|readyz|healthz|metrics|openapi.yaml)", "involves no namespace"),
            entry("POST /api/v1/namespaces/\\{namespace}/(split|join)", "converts its body, and uses no stored data"),
            entry("DELETE /api/v1/sessions/.*", "the model has no ephemeral keys"),
            entry(".* /api/v1/(locks|elections).*", "the simulator and the fault test check locks and elections"),
            entry(".* /api/v1/leases/.*", "the simulator and the fault test check locks and elections"),
            entry(
                    ".* /api/v1/access/(me.*|sign-.*|provider|callback|users/\\{user}/sign-out)",
                    "the model authenticates only with tokens"),
            entry("POST /nacos/.*/login", "the model authenticates only with tokens"),
            entry(
                    "GET /api/v1/(access/(users|roles|tokens|explain)|webhooks)",
                    "shows administrators records that contain no values"),
            entry(
                    "DELETE /api/v1/access/(users|roles)/.*",
                    "has the effect of disabling the user or emptying the role, which the model does"),
            entry(
                    "(DELETE /api/v1/webhooks/.*|POST /api/v1/webhooks/.*/test)",
                    "the model needs its one webhook to observe events"),
            entry(
                    "(POST /nacos/v1/cs/configs/listener|GET /apollo/notifications/v2)",
                    "waits in real time, and returns no values"),
            entry("(.* /nacos/v1/ns/.*|GET /spring/\\{name}|GET /apollo/services/config)", "has a fixed response"),
            entry(
                    "CREATE2|CREATE_CONTAINER|CREATE_TTL|NOTED",
                    "is decoded to the same requests as CREATE, SET_DATA and MULTI"),
            entry("GET_ACL|SET_ACL", "the model sets its ACLs inside the server"),
            entry(
                    "EXISTS|GET_CHILDREN2?|GET_ALL_CHILDREN_NUMBER|GET_EPHEMERALS|MULTI_READ|CHECK",
                    "passes the same read filter as GET_DATA"),
            entry(
                    "(CHECK|REMOVE|SET)_WATCHES2?|ADD_WATCH|UNFOLLOW|TAKEN",
                    "the simulator checks watches and pushed changes"),
            entry("ACQUIRE|REJOIN|TAKE_PERMITS", "the simulator and the fault test check locks and elections"),
            entry(
                    "AUTH|SASL|WHO_AM_I|PING|SYNC|CLOSE_SESSION|RECONFIG",
                    "concerns only the session or the membership"));

    private Coverage() {}

    /** Returns the operations that are neither covered nor exempt. */
    static List<String> uncovered(Set<String> covered) {
        return withoutGenerator(covered).stream()
                .filter(operation -> EXEMPTIONS.keySet().stream().noneMatch(operation::matches))
                .toList();
    }

    static List<String> unusedExemptions(Set<String> covered) {
        List<String> operations = withoutGenerator(covered);
        return EXEMPTIONS.keySet().stream()
                .filter(pattern -> operations.stream().noneMatch(operation -> operation.matches(pattern)))
                .toList();
    }

    private static List<String> withoutGenerator(Set<String> covered) {
        Stream<String> http = ApiOperations.servedWith(ModelServer.config().http()).stream()
                .filter(endpoint -> covered.stream().noneMatch(request -> isRequestTo(endpoint, request)))
                .map(endpoint -> endpoint.method() + " " + endpoint.template());
        Stream<String> clientPort =
                Arrays.stream(OpCode.values()).map(OpCode::name).filter(name -> !covered.contains(name));
        return Stream.concat(http, clientPort).toList();
    }

    private static boolean isRequestTo(Endpoint endpoint, String request) {
        String method = endpoint.method() + " ";
        return request.startsWith(method) && endpoint.matches(request.substring(method.length()));
    }
}
