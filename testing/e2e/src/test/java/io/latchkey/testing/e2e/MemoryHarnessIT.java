package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.testing.e2e.RequestType.Sample;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Floods servers with every request type of the client protocol and the HTTP API. Whatever clients do, a server must
 * stay within its heap and its container's memory limit, grant locks when it is full, and restart with the same heap.
 *
 * <p>{@code -Dmemory.seeds=1-5,17} runs other seeds.
 */
@Tag("e2e")
class MemoryHarnessIT {
    /** About half an hour, which covers half of the request types. The first seed determines which half. */
    private static final int SEEDS = 18;

    private static final int FLOODS_PER_SEED = 6;
    private static final int[] NAME_LENGTHS = {0, 400, 3_500};
    private static final int[] VALUE_LENGTHS = {10, 3_000, 60_000, 900_000, 900_000};

    /** Consecutive seeds would otherwise produce similar first random numbers. */
    private static final long MIXER = 0x9e37_79b9_7f4a_7c15L;

    private static List<RequestType> types() throws IOException {
        List<RequestType> types = new ArrayList<>(ProtocolRequests.all());
        types.addAll(HttpRequests.all());
        return types;
    }

    private static RequestType type(String name) throws IOException {
        return types().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** A flood of malformed requests would prove nothing. */
    @Test
    void every_generated_request_is_well_formed(@TempDir Path dir) throws Exception {
        try (MemoryHarness harness = new MemoryHarness(dir, 1, 128)) {
            harness.start();
            List<String> malformed = new ArrayList<>();
            for (RequestType type : types()) {
                harness.note(type.name());
                if (!HttpRequests.DEFUSED.contains(type.name()) && isMalformed(harness, type)) {
                    malformed.add(type.name());
                }
            }
            assertThat(malformed).isEmpty();
        }
    }

    private static boolean isMalformed(MemoryHarness harness, RequestType type) throws IOException {
        Sample sample = harness.samples(0, 10).apply(0);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), harness.port(type))) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            if (type.http()) {
                socket.getOutputStream().write(type.encoder().encode(sample));
                boolean waits =
                        type.name().equals("nacos.listen") || type.name().equals("apollo.notifications");
                return !waits && new String(in.readNBytes(12), StandardCharsets.US_ASCII).matches(".* (400|415|500)");
            }
            socket.getOutputStream().write(ProtocolRequests.handshake());
            in.readNBytes(in.readInt());
            in.readNBytes(in.readInt());
            socket.getOutputStream().write(type.encoder().encode(sample));
            return ByteBuffer.wrap(in.readNBytes(in.readInt())).getInt(Integer.BYTES + Long.BYTES)
                    == ErrorCode.MARSHALLING_ERROR.code();
        }
    }

    /** Each of these floods once exhausted the heap, the container's memory or the worker threads. */
    @ParameterizedTest
    @CsvSource({
        "SET_DATA, CROWD, 0, 900000",
        "followNamespace, CROWD, 0, 10",
        "pollSubscription, CROWD, 0, 10",
        "adminUi, STALLED, 0, 10",
        "createNamespace, VOLUME, 3500, 10",
        "SET_WATCHES2, VOLUME, 3500, 10"
    })
    @Tag("long")
    void server_survives_floods_that_previously_exhausted_it(
            String name, Flood.Style style, int nameLength, int valueLength, @TempDir Path dir) throws Exception {
        try (MemoryHarness harness = new MemoryHarness(dir, 1, 128)) {
            harness.start();
            flood(harness, type(name), style, nameLength, valueLength).close();
            harness.assertHealthy();
            harness.assertBuffersReleased();
        }
    }

    @Test
    void full_server_survives_a_flood_of_writes_that_it_rejects(@TempDir Path dir) throws Exception {
        try (MemoryHarness harness = new MemoryHarness(dir, 1, 128)) {
            harness.start();
            harness.fill();
            for (int round = 0; round < 3; round++) {
                flood(harness, type("putKey"), Flood.Style.CROWD, 400, 60_000).close();
                harness.assertHealthy();
            }
            harness.assertBuffersReleased();
        }
    }

    static LongStream selectedSeeds() {
        return Seeds.of("memory.seeds", SEEDS);
    }

    /** Consecutive seeds take the types in turn, and each pass over all types uses the next style. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("selectedSeeds")
    @Tag("long")
    void no_request_type_exhausts_a_server(long seed, @TempDir Path dir) {
        Seeds.run("memory.seeds", seed, () -> floodAtRandom(seed, dir));
    }

    private static void floodAtRandom(long seed, Path dir) throws Exception {
        Random random = new Random(seed * MIXER);
        int heapMib = seed % 10 == 0 ? MemoryHarness.Container.ofManifest().heapMib() : seed % 5 == 0 ? 256 : 128;
        int servers = seed % 10 == 2 ? 3 : 1;
        List<RequestType> types = types();
        Collections.shuffle(types, new Random(MIXER));
        Deque<Flood> open = new ArrayDeque<>();
        try (MemoryHarness harness = new MemoryHarness(dir, servers, heapMib)) {
            harness.start();
            int fillBefore = random.nextInt(FLOODS_PER_SEED);
            for (int i = 0; i < FLOODS_PER_SEED; i++) {
                if (i == fillBefore) {
                    harness.fill();
                }
                long turn = (seed - 1) * FLOODS_PER_SEED + i;
                int index = Math.floorMod(turn, types.size());
                Flood.Style style =
                        Flood.Style.values()[Math.floorMod(index + turn / types.size(), Flood.Style.values().length)];
                int nameLength = NAME_LENGTHS[random.nextInt(NAME_LENGTHS.length)];
                int valueLength =
                        style == Flood.Style.PARTIAL ? 900_000 : VALUE_LENGTHS[random.nextInt(VALUE_LENGTHS.length)];
                open.add(flood(harness, types.get(index), style, nameLength, valueLength));
                harness.assertHealthy();
                if (open.size() > 2) {
                    open.remove().close();
                }
            }
            harness.note("end lock holders");
            harness.endLockHolders();
            harness.fill();
            harness.assertLocksWork();
            while (!open.isEmpty()) {
                open.remove().close();
            }
            harness.note("close");
            harness.assertBuffersReleased();
            harness.assertHealthy();

            harness.restart();
            harness.assertLocksWork();
            harness.assertMemoryCanBeFreed();
            harness.assertHealthy();
            System.out.println("seed " + seed + ": " + servers + " x " + heapMib + " MiB heap, peak "
                    + harness.residentMibPeak() + " MiB resident");
        } finally {
            for (Flood flood : open) {
                flood.close();
            }
        }
    }

    /** Transfers up to twice the heap size, then publishes a large value to whichever clients are subscribed. */
    private static Flood flood(
            MemoryHarness harness, RequestType type, Flood.Style style, int nameLength, int valueLength)
            throws IOException {
        long heapBytes = (long) harness.heapMib() << 20;
        Flood flood = new Flood(type, style, harness.samples(nameLength, valueLength));
        harness.note(flood + " " + nameLength + "/" + valueLength);
        flood.connect(harness.port(type));
        flood.run(2 * heapBytes, harness::measureResidentMemory);
        harness.publishLargeValue();
        flood.run(heapBytes, harness::measureResidentMemory);
        return flood;
    }
}
