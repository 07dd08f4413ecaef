package io.latchkey.testing.faults.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes records as JSON, one per line. The field {@code type} is the name of the record's class. */
public final class JsonLines {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonLines() {}

    public static void write(Path file, List<?> records) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (Object record : records) {
                ObjectNode line =
                        JSON.createObjectNode().put("type", record.getClass().getSimpleName());
                line.setAll(JSON.<ObjectNode>valueToTree(record));
                out.append(JSON.writeValueAsString(line)).append('\n');
            }
        }
    }
}
