package io.latchkey.server.http.config;

import io.latchkey.server.api.config.FoundKeys;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.description.DescriptionStore;
import io.latchkey.server.config.search.KeyScan;
import io.latchkey.server.config.search.KeySearch;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Searches the keys of all namespaces. */
public final class SearchRoutes {
    private static final int QUERY_MAX = 500;
    private static final int RESULTS = 50;
    private static final int RESULTS_MAX = 1_000;
    /** The time limit, after which the response returns a cursor and the worker is released. */
    private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
    /** The maximum number of concurrent searches per event loop. */
    private static final int SEARCHES_MAX = 2;

    private final HttpLoopContext loop;
    private final LongSupplier nanoClock;
    private final AtomicInteger running = new AtomicInteger();

    public SearchRoutes(HttpLoopContext loop) {
        this(loop, System::nanoTime);
    }

    /** @param nanoClock a clock like {@link System#nanoTime} */
    SearchRoutes(HttpLoopContext loop, LongSupplier nanoClock) {
        this.loop = loop;
        this.nanoClock = nanoClock;
    }

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read("/api/v1/search", RequiredPermission.SIGNED_IN, this::search, "q", "limit", "after"));
    }

    private void search(ApiRequest request) {
        String query = Objects.requireNonNullElse(request.query("q"), "");
        if (query.isBlank() || query.length() > QUERY_MAX) {
            throw ProblemException.badRequest(
                    "query parameter q must contain search terms of at most " + QUERY_MAX + " characters");
        }
        int limit = request.query("limit", RESULTS, 1, RESULTS_MAX);
        String after = Objects.requireNonNullElse(request.query("after"), "");
        if (running.get() >= SEARCHES_MAX) {
            throw ProblemException.overloaded("too many searches are in progress; retry shortly");
        }
        KeySearch search = new KeySearch(query);
        AuthenticatedCaller caller = request.caller();
        loop.readInBackground(request, tree -> {
            running.incrementAndGet();
            try {
                long end = nanoClock.getAsLong() + NANOS_MAX;
                KeyScan scan = new KeyScan(
                        new ConfigTree(tree),
                        loop.keys(),
                        key -> caller.canReadKey(key.namespace(), key.key()),
                        () -> nanoClock.getAsLong() - end > 0);
                KeyScan.Page page = scan.find(search, limit, after);
                ConfigReader reader = loop.reader(tree, caller);
                return ApiResponse.ok(
                        new FoundKeys(ApiJson.list(page.found(), match -> describe(tree, reader, match)), page.next()));
            } finally {
                running.decrementAndGet();
            }
        });
    }

    private static FoundKeys.Match describe(DataTree tree, ConfigReader reader, KeySearch.Match match) {
        ConfigKey key = match.entry().key();
        return new FoundKeys.Match(
                ConfigMessages.version(key, match.entry().newest()),
                match.line(),
                reader.excerpt(match),
                new DescriptionStore(tree, key.namespace()).get(key.key()));
    }
}
