package io.latchkey.server.config.split;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.latchkey.zab.testing.FuzzTarget;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Fuzz target for splitting a file into keys, and for joining those keys again. */
public final class SplitterFuzzTarget {
    private static final String YAML = """
            # The defaults.
            base: &base {size: 010, on: yes, ratio: 1.10, time: 1:30, none: ~}
            pool:
              <<: *base
              # old: 1
              hosts:
                - a
                - {b: !!str 1, "[c/d]": !!float 2, 'e.yaml': []}
              text: |
                two
                lines
            ---
            """;
    private static final String PROPERTIES = """
            ! The hosts, password: x
            hosts[]=a, b
            pool.max : 30\\
              0
            a\\ b/c \\u00e4\\t
            #---
            """;
    private static final String JSON = "{\"a\": [1.5e3, null, {\"b.c\": \"\\u00e4\"}, []], \"d\": true}";
    private static final String ENV = "# The URL.\nexport URL=\"a\\n\\$b\" # c\nTEXT='x\ny'\nN = 1\n";

    private SplitterFuzzTarget() {}

    public static FuzzTarget create() {
        return FuzzTarget.anyOf(
                of(FileFormat.YAML, ScalarMode.SPRING, YAML),
                of(FileFormat.YAML, ScalarMode.STRICT, "a: [b, 'on']"),
                of(FileFormat.PROPERTIES, ScalarMode.STRICT, PROPERTIES),
                of(FileFormat.JSON, ScalarMode.STRICT, JSON),
                of(FileFormat.ENV, ScalarMode.STRICT, ENV));
    }

    private static FuzzTarget of(FileFormat format, ScalarMode scalars, String seed) {
        FileSplitter splitter = new FileSplitter("shop", List.of("pool/max", "list[0]", "list[1]"), scalars);
        return new FuzzTarget(List.of(seed.getBytes(UTF_8), seed.getBytes(StandardCharsets.UTF_16)), input -> {
            try {
                join(splitter.split("application-prod.yaml", format, input), input.length);
                return true;
            } catch (ConversionException e) {
                return false;
            }
        });
    }

    private static boolean join(SplitFile file, int selector) {
        Map<String, byte[]> values = new HashMap<>();
        file.values().forEach((key, value) -> values.put(key, value.getBytes(UTF_8)));
        try {
            KeyJoiner.join(FileFormat.values()[selector % FileFormat.values().length], values, file.descriptions());
            return true;
        } catch (ConversionException e) {
            return false;
        }
    }
}
