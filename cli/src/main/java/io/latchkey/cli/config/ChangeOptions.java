package io.latchkey.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the condition, author and comment of a change. */
public final class ChangeOptions {
    @Option(
            names = "--if-version",
            paramLabel = "N",
            description = "Apply only if the key is at this version. 0: only if it does not exist.")
    @Nullable
    Long ifVersion;

    @Option(
            names = "--author",
            paramLabel = "NAME",
            description = "Author to record. Default: $$LATCHKEY_AUTHOR, then your user name.")
    private String author = "";

    @Option(
            names = {"-m", "--comment"},
            paramLabel = "TEXT",
            description = "Comment to record in the history.")
    private String comment = "";

    /** Returns the author and comment as request body fields. */
    ObjectNode body(boolean override) {
        return ReleaseOptions.body(author, comment, override);
    }

    /** Returns the headers for these options. */
    Map<String, String> headers() {
        Map<String, String> headers = headers(body(false));
        headers.putAll(conditions(ifVersion));
        return headers;
    }

    /** Returns the headers for the author and comment in a body. */
    public static Map<String, String> headers(JsonNode signed) {
        Map<String, String> headers = new TreeMap<>();
        headers.put("Latchkey-Author", KeyName.encode(signed.path("author").asText()));
        headers.put("Latchkey-Comment", KeyName.encode(signed.path("comment").asText()));
        headers.values().removeIf(String::isEmpty);
        return headers;
    }

    /** Returns the headers for an expected version, or none if it is null. */
    public static Map<String, String> conditions(@Nullable Long version) {
        if (version == null) {
            return Map.of();
        }
        if (version < 0) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the version must not be negative, but is " + version + "; use 0 for a key that must not exist");
        }
        return version == 0 ? Map.of("If-None-Match", "*") : Map.of("If-Match", "\"" + version + "\"");
    }
}
