package io.latchkey.server.http.support;

import io.latchkey.server.security.authz.Action;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One API operation.
 *
 * @param template the path as written in the OpenAPI document; a trailing {@code {key}}, {@code {lock}} or {@code
 *     {election}} matches all remaining segments
 * @param permission the permission required once users exist
 * @param query the accepted query parameters; others are rejected, so that a misspelled one is not silently ignored
 * @param content the body type, which is always JSON for POST
 * @param lenientQuery whether unknown query parameters are ignored, because a third party builds the URL
 * @param administrative whether it revokes something from other clients, in which case it requires the {@link AdminKey}
 *     while there are no users
 * @param essential whether it is served from reserved capacity when the server is at its connection or request limit
 */
public record Endpoint(
        HttpMethod method,
        String template,
        RequiredPermission permission,
        Set<String> query,
        EndpointHandler action,
        RequestBodyType content,
        boolean lenientQuery,
        boolean administrative,
        boolean essential) {
    /** Runs the operation on the event loop. {@link ProblemException#of} converts exceptions to responses. */
    public interface EndpointHandler {
        void perform(ApiRequest request);
    }

    public static Endpoint of(
            HttpMethod method,
            String template,
            RequiredPermission permission,
            EndpointHandler action,
            String... query) {
        RequestBodyType content = method.equals(HttpMethod.POST) ? RequestBodyType.JSON : RequestBodyType.NONE;
        return new Endpoint(method, template, permission, Set.of(query), action, content, false, false, false);
    }

    /** Creates an operation that reads linearizably or, on request, from the local tree. */
    public static Endpoint read(
            String template, RequiredPermission permission, EndpointHandler action, String... query) {
        List<String> all = new ArrayList<>(List.of(query));
        all.add(HttpLoopContext.CONSISTENCY);
        return of(HttpMethod.GET, template, permission, action, all.toArray(String[]::new));
    }

    /** Returns a copy that accepts a body. */
    public Endpoint withBody(RequestBodyType body) {
        return new Endpoint(method, template, permission, query, action, body, lenientQuery, administrative, essential);
    }

    /** Returns a copy that ignores unknown query parameters. */
    public Endpoint ignoringUnknownQuery() {
        return new Endpoint(method, template, permission, query, action, content, true, administrative, essential);
    }

    /** Returns a copy that is restricted to administrators. */
    public Endpoint forAdministrators() {
        return new Endpoint(method, template, permission, query, action, content, lenientQuery, true, essential);
    }

    /**
     * Returns a copy marked as essential: a probe, monitoring, a lease renewal, or an operation that frees resources.
     */
    public Endpoint asEssential() {
        return new Endpoint(method, template, permission, query, action, content, lenientQuery, administrative, true);
    }

    /** Returns the path in vertx-web syntax. */
    public String route() {
        return template.replaceAll("/\\{(key|lock|election|operation)}", "/*").replaceAll("\\{(\\w+)}", ":$1");
    }

    /** Returns whether the raw, percent-encoded path matches the template. */
    public boolean matches(String path) {
        return Pattern.matches(
                template.replace(".", "\\.")
                        .replaceAll("\\{(key|lock|election|operation)}", ".+")
                        .replaceAll("\\{\\w+}", "[^/]+"),
                path);
    }

    /** Returns false for a GET, and for a query that uses POST only to send a body. */
    public boolean changesData() {
        return writes() && !(permission.kind() == RequiredPermission.Coverage.SOME && permission.verb() == Action.READ);
    }

    /**
     * Returns whether the server must sync before it handles a request. A write that is rejected, or that finds nothing
     * to change, has no transaction that the leader could check. Locks, sign-ins and adapters order their own requests.
     */
    boolean requiresSync() {
        return writes() && permission.verb() != Action.READ && permission.verb() != Action.LOCK;
    }

    public boolean acceptsConsistency() {
        return query.contains(HttpLoopContext.CONSISTENCY);
    }

    public boolean writes() {
        return !method.equals(HttpMethod.GET);
    }
}
