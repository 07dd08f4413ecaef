package io.latchkey.server.http.admin;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.discovery.ServiceList;
import io.latchkey.server.discovery.ServiceScan;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;

/** Lists the registered services. A caller sees the registrations whose znodes it may read. */
public record ServiceRoutes(HttpLoopContext loop) {
    private static final String NAME = "name";
    private static final String QUERY = "q";
    private static final String LIMIT = "limit";
    private static final String INSTANCES = "instances";
    private static final int LIMIT_MAX = 1_000;
    private static final int INSTANCES_DEFAULT = 100;

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.read(
                "/api/v1/services", RequiredPermission.SIGNED_IN, this::list, NAME, QUERY, LIMIT, "after", INSTANCES));
    }

    private void list(ApiRequest request) {
        Predicate<String> names = nameFilter(request);
        int limit = request.query(LIMIT, LIMIT_MAX, 1, LIMIT_MAX);
        String after = Objects.requireNonNullElse(request.query("after"), "");
        int instances = request.query(INSTANCES, INSTANCES_DEFAULT, 0, LIMIT_MAX);
        AuthenticatedCaller caller = request.caller();
        loop.readInBackground(request, tree -> {
            ServiceScan.Result found = new ServiceScan(tree, path -> isReadable(caller.at(tree), path))
                    .list(names, after, limit, instances);
            return ApiResponse.ok(new ServiceList(
                    found.total(),
                    found.complete(),
                    isRestricted(caller.at(tree), tree),
                    loop.wallClockMs(),
                    ApiJson.list(found.services(), service -> service),
                    found.next()));
        });
    }

    private static boolean isReadable(AuthenticatedCaller caller, String path) {
        return caller.canRead(path) && !isProtected(caller, path);
    }

    /** A registration can be its name, which the ACL of the parent protects. */
    private static boolean isProtected(AuthenticatedCaller caller, String path) {
        return caller.isHiddenByAcl(path) || caller.isHiddenByAcl(ZPath.parent(path));
    }

    /** Ignores the request's filter, with which a caller could otherwise guess the names of protected services. */
    private static boolean isRestricted(AuthenticatedCaller caller, DataTree tree) {
        ServiceScan hidden = new ServiceScan(tree, path -> isProtected(caller, path) && caller.canRead(path));
        return hidden.list(name -> true, "", 1, 0).total() > 0;
    }

    private static Predicate<String> nameFilter(ApiRequest request) {
        String exact = request.query(NAME);
        String query = Objects.requireNonNullElse(request.query(QUERY), "");
        List<String> words = List.of(query.strip().toLowerCase(Locale.ROOT).split("\\s+", 20));
        return name -> (exact == null || exact.equals(name))
                && words.stream().allMatch(name.toLowerCase(Locale.ROOT)::contains);
    }
}
