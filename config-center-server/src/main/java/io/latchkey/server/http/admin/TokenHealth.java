package io.latchkey.server.http.admin;

import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.monitoring.MetricsReport;
import io.latchkey.server.security.account.TokenExpiry;
import io.latchkey.server.security.authn.TokenRejections;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The warnings and metrics about expiring access tokens. Only a caller that may list a token sees its name. */
final class TokenHealth {
    private static final int WARNINGS_MAX = 10;
    private static final int SERIES_MAX = 1_000;

    private final List<TokenExpiry> expiries;
    private final TokenRejections rejections;

    TokenHealth(HttpLoopContext loop, DataTree tree) {
        expiries = TokenExpiry.ofTokensInUse(
                tree, loop.policy(tree), loop.passwords().tokens(), loop.wallClockMs());
        rejections = loop.passwords().tokenRejections();
    }

    List<String> alerts(AuthenticatedCaller caller) {
        boolean administrator = caller.isAllowed(Action.ADMINISTER, Resource.ENSEMBLE);
        List<TokenExpiry> imminent =
                expiries.stream().filter(TokenExpiry::imminent).toList();
        List<String> alerts = new ArrayList<>();
        for (TokenExpiry expiry : imminent.subList(0, Math.min(imminent.size(), WARNINGS_MAX))) {
            alerts.add(expiry.warning(administrator
                    || expiry.token().madeBy().equals(caller.identity().id())));
        }
        if (imminent.size() > WARNINGS_MAX) {
            alerts.add("further access tokens that are in use and expire soon: " + (imminent.size() - WARNINGS_MAX)
                    + "; run 'latchkey tokens list'");
        }
        return alerts;
    }

    /** Omits names, because a monitoring system shows its data to other users than the scraper. */
    void write(MetricsReport report) {
        List<TokenExpiry> listed = expiries.stream().limit(SERIES_MAX).toList();
        MetricsReport.Series times = report.gauges(
                "latchkey_token_expiry_seconds", "Unix time at which a secret of an application token in use expires.");
        listed.forEach(expiry -> times.add(labels(expiry), TimeUnit.MILLISECONDS.toSeconds(expiry.atMs())));
        MetricsReport.Series imminent = report.gauges(
                "latchkey_token_expiring", "1 if a secret of an application token in use is about to expire.");
        listed.forEach(expiry -> imminent.add(labels(expiry), expiry.imminent() ? 1 : 0));
        report.counter(
                        "latchkey_token_expired_rejections_total",
                        "Authentication attempts with an expired access token.",
                        rejections.expired())
                .counter(
                        "latchkey_token_secret_rejections_total",
                        "Authentication attempts with a replaced or wrong secret of an existing access token.",
                        rejections.wrongSecrets());
    }

    private static Map<String, String> labels(TokenExpiry expiry) {
        return Map.of("token", expiry.token().id(), "secret", expiry.previousSecret() ? "previous" : "current");
    }
}
