package io.latchkey.cli.server;

import io.latchkey.cli.support.PortDiscovery;
import io.latchkey.compat.CompatProtocol;
import java.nio.file.Path;
import java.util.Collection;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * One node that {@code dev} runs.
 *
 * @param peerPort unused for a single node
 * @param home its data directory
 */
record DevNode(int id, int clientPort, int httpPort, int peerPort, Path home) {
    private static final String MODE = "Mode: ";
    static final String HOST = "127.0.0.1";

    Path configFile() {
        return home.resolve("latchkey.yaml");
    }

    Path logFile() {
        return home.resolve("latchkey.log");
    }

    String client() {
        return HOST + ":" + clientPort;
    }

    String http() {
        return "http://localhost:" + httpPort;
    }

    /** Returns the node's configuration file, which {@code latchkey server --config} also accepts. */
    String yaml(Collection<DevNode> all, Collection<CompatProtocol> adapters, Path apolloKeyFile) {
        StringJoiner lines = new StringJoiner("\n", "", "\n");
        lines.add("# Generated on every start of 'latchkey dev'; do not edit.");
        lines.add("id: " + id);
        lines.add("data:");
        lines.add("  dir: " + quoted(home.resolve("data").toString()));
        lines.add("client:");
        lines.add("  address: " + HOST);
        lines.add("  port: " + clientPort);
        lines.add("  fourLetterWords: \"*\"");
        lines.add("http:");
        lines.add("  port: " + httpPort);
        lines.add("  adminKeyRequired: false");
        lines.add("  adapters: "
                + adapters.stream().distinct().map(CompatProtocol::externalName).toList());
        if (adapters.contains(CompatProtocol.APOLLO)) {
            lines.add("  apolloKeyFile: " + quoted(apolloKeyFile.toString()));
        }
        if (all.size() > 1) {
            lines.add("peers:");
            lines.add("  servers:");
            all.forEach(node -> lines.add("    " + node.id + ": \"" + HOST + ":" + node.peerPort + "\""));
        }
        return lines.toString();
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    /**
     * Returns the role of the local node on this client port, such as {@code leader}, or null if it does not
     * respond or is not serving.
     */
    static @Nullable String mode(int port) {
        return PortDiscovery.sendWord(HOST, port, null, "srvr")
                .lines()
                .filter(line -> line.startsWith(MODE))
                .map(line -> line.substring(MODE.length()))
                .findFirst()
                .orElse(null);
    }
}
