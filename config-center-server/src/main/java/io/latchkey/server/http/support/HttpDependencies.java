package io.latchkey.server.http.support;

import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.config.WriteSimulator;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.lock.LeaseService;
import io.latchkey.server.lock.LockMonitor;
import io.latchkey.server.monitoring.ClusterHistory;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.monitoring.ServerReport;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.oidc.OidcProvider;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.zk.ClientConnection;
import io.latchkey.zab.runtime.ZabServer;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of this server that the HTTP server needs.
 *
 * @param cluster tells who belongs to the ensemble, and how the others are
 * @param clients the connections of the client protocol to this server; called on event loops, must not block
 * @param refusals of the client protocol since the start; any thread
 * @param report what the client port tells of itself, with the tree of a loop's view; called on that loop
 * @param locks watches over locks; started by its owner
 * @param deliveries who follows the configuration, and what has arrived
 * @param simulator runs the preflight checks of bulk operations
 * @param leases grants leases to clients that want locks
 * @param passwords checks passwords for all ports
 * @param provider by which people may sign in; null for none
 * @param attention what a person should look at
 * @param past what this server has seen of the ensemble
 * @param certificates of ports other than that of HTTP, by the first word of their settings
 * @param usage counts the connections and requests of the HTTP server
 */
public record HttpDependencies(
        ZabServer engine,
        ClusterView cluster,
        Supplier<List<ClientConnection>> clients,
        LongSupplier refusals,
        Function<LocalTreeView, ServerReport> report,
        LockMonitor locks,
        DeliveryTable deliveries,
        WriteSimulator simulator,
        LeaseService leases,
        PasswordChecker passwords,
        @Nullable OidcProvider provider,
        ActiveAlerts attention,
        ClusterHistory past,
        Map<String, ServerTls> certificates,
        HttpUsage usage) {
    public HttpDependencies {
        certificates = Map.copyOf(certificates);
    }

    public MemoryLedger ledger() {
        return cluster.status().room().ledger();
    }

    /** Of all ports that speak TLS, in a fixed order. */
    public SortedMap<String, ServerTls> certificates(HttpConfig config) {
        SortedMap<String, ServerTls> all = new TreeMap<>(certificates);
        if (config.tls() != null) {
            all.put("http", config.tls());
        }
        return all;
    }
}
