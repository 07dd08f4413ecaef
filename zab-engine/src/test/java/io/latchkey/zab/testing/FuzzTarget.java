package io.latchkey.zab.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A parser as {@code bin/latchkey-fuzz} calls it.
 *
 * @param seeds valid inputs, from which the fuzzer starts
 */
public record FuzzTarget(List<byte[]> seeds, Parser parser) {
    private static final String SEPARATOR = "<NEXT>";

    /** Parses one input. Any exception is a finding. */
    public interface Parser {
        /** Returns false if the parser rejects the input with its documented error. */
        boolean accepts(byte[] input) throws Exception;
    }

    /** Combines targets. The first byte of an input selects one of them. */
    public static FuzzTarget anyOf(FuzzTarget... targets) {
        List<byte[]> seeds = new ArrayList<>();
        for (int i = 0; i < targets.length; i++) {
            for (byte[] seed : targets[i].seeds) {
                seeds.add(ByteBuffer.allocate(1 + seed.length)
                        .put((byte) i)
                        .put(seed)
                        .array());
            }
        }
        return new FuzzTarget(
                seeds,
                input -> input.length > 0
                        && targets[Byte.toUnsignedInt(input[0]) % targets.length].parser.accepts(
                                Arrays.copyOfRange(input, 1, input.length)));
    }

    /** Creates a target whose inputs are text. */
    public static FuzzTarget ofText(Predicate<String> parser, String... seeds) {
        return new FuzzTarget(
                Stream.of(seeds).map(seed -> seed.getBytes(UTF_8)).toList(),
                input -> parser.test(new String(input, UTF_8)));
    }

    /** Joins files or messages into one input. Unlike a length prefix, a separator survives insertions. */
    public static byte[] join(List<byte[]> parts) {
        return parts.stream()
                .map(part -> new String(part, ISO_8859_1))
                .collect(Collectors.joining(SEPARATOR))
                .getBytes(ISO_8859_1);
    }

    /** Returns the parts of a {@linkplain #join joined} input, at most {@code limit} and at least one. */
    public static List<byte[]> split(byte[] input, int limit) {
        return Stream.of(new String(input, ISO_8859_1).split(SEPARATOR, limit))
                .map(part -> part.getBytes(ISO_8859_1))
                .toList();
    }
}
