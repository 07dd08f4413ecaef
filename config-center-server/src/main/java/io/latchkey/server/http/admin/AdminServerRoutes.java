package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.zkadmin.AdminCommands;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The commands of ZooKeeper's AdminServer, at the same URLs. */
public record AdminServerRoutes(HttpLoopContext loop) {
    private static final String COMMANDS = "/commands";
    /** The commands, under both of their names, whose output contains znode paths and therefore key and lock names. */
    private static final Set<String> WITH_PATHS = Set.of("dump", "watches", "wchc", "watches_by_path", "wchp");

    private static final List<Resource> ALL_PATHS =
            List.of(Resource.namespace(""), Resource.lock(""), Resource.path("/"));

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, COMMANDS, RequiredPermission.cluster(Action.READ), this::listCommands),
                Endpoint.of(
                        GET,
                        COMMANDS + "/{command}",
                        RequiredPermission.cluster(Action.ADMINISTER),
                        this::runCommand,
                        AdminCommands.TRACE_MASK));
    }

    /** Lists the commands as links for a browser. */
    private void listCommands(ApiRequest request) {
        String links = AdminCommands.names().stream()
                .map(name -> "<a href=\"" + COMMANDS + "/" + name + "\">" + name + "</a>\n<br/>\n")
                .collect(Collectors.joining());
        request.respond(new ApiResponse(200, Map.of("Content-Type", "text/html; charset=utf-8"), Buffer.buffer(links)));
    }

    /** Some commands reset statistics or change tracing, so cross-site browser requests must not run them. */
    private void runCommand(ApiRequest request) {
        String site = request.header("Sec-Fetch-Site");
        if ("cross-site".equals(site) || "same-site".equals(site)) {
            throw ProblemException.forbidden(
                    "cross-site requests cannot run admin commands; open this URL directly, or use curl");
        }
        if (WITH_PATHS.contains(request.command())) {
            ALL_PATHS.forEach(target -> request.require(Action.READ, target));
        }
        loop.latest();
        request.respond(AdminCommands.run(
                        request.command(),
                        request.query(AdminCommands.TRACE_MASK),
                        loop.dependencies().report().apply(loop.view()))
                .map(ApiResponse::ok));
    }
}
