package io.latchkey.compat;

import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.http.support.CompatAdapter;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes clients of other configuration centers that use a wrong URL, and logs the correct setting. The clients
 * themselves only report a missing configuration, or keep their cached values. Confined to the event loop.
 */
final class MisconfiguredClients implements CompatAdapter {
    private static final Pattern OF_APOLLO =
            Pattern.compile(".*/(services/config|notifications/v2|configs/[^/]+/[^/]+/.+|configfiles/.+/.+)");
    private static final Pattern OF_NACOS = Pattern.compile(".*/v[123]/(client/)?(cs|ns|auth)/.*");
    private static final String OF_SPRING = "vnd.spring-cloud.config-server";

    private final RateLimitedLogger found = new RateLimitedLogger(MisconfiguredClients.class);
    private final Set<CompatProtocol> served;

    MisconfiguredClients(Set<CompatProtocol> served) {
        this.served = served;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of();
    }

    @Override
    public @Nullable ProblemException explainNotFound(HttpServerRequest request) {
        String path = String.valueOf(request.path());
        String accept = String.valueOf(request.getHeader("Accept"));
        CompatProtocol protocol = OF_APOLLO.matcher(path).matches()
                ? CompatProtocol.APOLLO
                : OF_NACOS.matcher(path).matches()
                        ? CompatProtocol.NACOS
                        : accept.contains(OF_SPRING) ? CompatProtocol.SPRING_CLOUD_CONFIG : null;
        if (protocol == null) {
            return null;
        }
        String here = (request.isSSL() ? "https://" : "http://") + request.authority();
        String right = switch (protocol) {
            case APOLLO -> "apollo.meta=" + here + "/apollo";
            case NACOS -> "serverAddr=" + request.authority() + " and contextPath=nacos";
            case SPRING_CLOUD_CONFIG -> "spring.cloud.config.uri=" + here + "/spring";
        };
        String detail = path.contains("/ns/")
                ? "only the Nacos configuration API is supported; point spring.cloud.nacos.discovery.server-addr to a"
                        + " Nacos server"
                : served.contains(protocol)
                        ? "unknown URL; configure the client with " + right
                        : "this server does not serve clients of " + protocol.externalName() + ": set http.adapters: ["
                                + protocol.externalName() + "] on all servers, and " + right;
        found.warn(
                protocol.externalName(),
                "unsupported request from the " + protocol.externalName() + " client at "
                        + request.remoteAddress().hostAddress() + " for " + path + ": " + detail);
        return ProblemException.notFound(detail);
    }
}
