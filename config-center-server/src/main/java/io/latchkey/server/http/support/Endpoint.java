package io.latchkey.server.http.support;

import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One operation of the API.
 *
 * @param template its address as the OpenAPI document writes it; a last part {@code {key}}, {@code
 *     {lock}} or {@code {election}} takes all levels of a name
 * @param need what the sender must be allowed to do, once there are users
 * @param query the query parameters it knows. Others are refused: otherwise a misspelt one would have no effect, and
 *              nobody would notice
 * @param content what its body is; of POST always JSON
 * @param open whether it ignores query parameters that it does not know, since others make its address
 * @param administrative whether it takes something away from others; then it needs the {@link AdminKey} while there are
 *                       no users
 * @param essential whether it is served from reserved capacity when the server is at its connection or request limit
 */
public record Endpoint(
        HttpMethod method,
        String template,
        RequiredPermission need,
        Set<String> query,
        Action action,
        RequestBodyType content,
        boolean open,
        boolean administrative,
        boolean essential) {
    /** Carries out the operation, on the loop. {@link ProblemException#of} turns exceptions into answers. */
    public interface Action {
        void perform(ApiRequest request);
    }

    public static Endpoint of(
            HttpMethod method, String template, RequiredPermission need, Action action, String... query) {
        RequestBodyType content = method.equals(HttpMethod.POST) ? RequestBodyType.JSON : RequestBodyType.NONE;
        return new Endpoint(method, template, need, Set.of(query), action, content, false, false, false);
    }

    /** Reads the tree, of this server or, if the sender wants that, with all that is committed anywhere. */
    public static Endpoint read(String template, RequiredPermission need, Action action, String... query) {
        List<String> all = new ArrayList<>(List.of(query));
        all.add(HttpLoopContext.CONSISTENCY);
        return of(HttpMethod.GET, template, need, action, all.toArray(String[]::new));
    }

    /** The same operation, with a body. */
    public Endpoint taking(RequestBodyType body) {
        return new Endpoint(method, template, need, query, action, body, open, administrative, essential);
    }

    /** The same operation, for whoever adds parameters of his own to its address. */
    public Endpoint ignoringOthers() {
        return new Endpoint(method, template, need, query, action, content, true, administrative, essential);
    }

    /** The same operation, for administrators only. */
    public Endpoint forAdministrators() {
        return new Endpoint(method, template, need, query, action, content, open, true, essential);
    }

    /** The same operation as an essential one: a probe, monitoring, a lease renewal, or one that frees resources. */
    public Endpoint asEssential() {
        return new Endpoint(method, template, need, query, action, content, open, administrative, true);
    }

    /** The address as vertx-web writes it. */
    public String route() {
        return template.replaceAll("/\\{(key|lock|election|operation)}", "/*").replaceAll("\\{(\\w+)}", ":$1");
    }

    /** Whether this address, percent-encoded as it came, fits the template. */
    public boolean matches(String path) {
        return Pattern.matches(
                template.replace(".", "\\.")
                        .replaceAll("\\{(key|lock|election|operation)}", ".+")
                        .replaceAll("\\{\\w+}", "[^/]+"),
                path);
    }

    public boolean writes() {
        return !method.equals(HttpMethod.GET);
    }
}
