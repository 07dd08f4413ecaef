package io.latchkey.server.zk;

import static io.latchkey.server.zk.Observation.on;

import io.latchkey.protocol.OpCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Conformance cases for four-letter words, whose output may differ only in its numbers. */
final class FourLetterWordObservations {
    private static final Pattern NUMBER = Pattern.compile("0x[0-9a-f]+|-?\\d+(\\.\\d+)?(E-?\\d+)?");

    static final List<Observation> ALL = List.of(
            word("srvr", "Zookeeper version: "),
            word("stat", "Clients:"),
            word("cons", "lop=EXIS"),
            word("wchs", "Total watches:N"),
            word("wchc", "/e"),
            word("wchp", "/e"),
            word("dirs", "datadir_size: N"),
            word("ruok", "imok"),
            word("isro", "rw"),
            word("gtmk", "N"),
            word("srst", "Server stats reset."),
            word("crst", "Connection stats reset."),
            on("a four-letter word followed by a line break", "imok", port -> sendWord(port, "ruok\n")));

    private FourLetterWordObservations() {}

    static String sendWord(int port, String word) throws IOException {
        try (RawClient client = new RawClient(port)) {
            client.sendBytes(word.getBytes(StandardCharsets.US_ASCII));
            return client.readText();
        }
    }

    /**
     * Sends the word while a client has an ephemeral znode and a watch. Lines are sorted, because connections are
     * listed in any order.
     */
    private static Observation word(String word, String expected) {
        return on(word, expected, port -> {
            try (RawClient client = RawClient.opened(port)) {
                client.call(
                        OpCode.CREATE2,
                        Requests.create("/e", Requests.EPHEMERAL).body());
                client.call(OpCode.EXISTS, Requests.watchExists("/e").body());
                String text = sendWord(port, word).replaceAll("(version: ).*", "$1");
                return String.join(
                        "\n",
                        new TreeSet<>(
                                NUMBER.matcher(text).replaceAll("N").lines().toList()));
            }
        });
    }
}
