package io.latchkey.cli.config.value;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.NamespaceFormats;
import io.latchkey.server.api.config.NamespaceFormats.Declaration;
import io.latchkey.server.common.NotTextException;
import io.latchkey.server.common.TextFile;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "formats",
        description = {
            "Show or set format and schema validation.",
            "The format of a key that ends in .properties, .yaml, .yml, .json, .toml, .xml or .txt is detected"
                    + " automatically."
        },
        footer = {
            "  latchkey formats orders",
            "  latchkey formats orders --check refuse",
            "  latchkey formats orders 'teams/*' --format yaml --schema team.schema.json",
            "  latchkey formats orders old.json --format any   skip validation for this key",
            "  latchkey formats orders old.json --remove"
        })
public final class FormatsCommand extends KeyCommand {
    @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Namespace name.")
    private String namespace = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "KEY",
            description = "Key to configure. A trailing * matches all keys with that prefix, as in teams/*.")
    private @Nullable String key;

    @Option(
            names = "--check",
            paramLabel = "warn|refuse|everywhere",
            description = "How to handle invalid values of keys without a schema: warn (publish with a warning), refuse"
                    + " (reject over HTTP), or everywhere (also reject on the client port).")
    private @Nullable String check;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "Format: properties, yaml, json, toml, xml, text, or any to skip validation.")
    private @Nullable String format;

    @Option(
            names = "--schema",
            paramLabel = "FILE",
            description = "JSON Schema that the value must match, whichever client writes it.")
    private @Nullable Path schema;

    @Option(names = "--remove", description = "Remove the format and schema of KEY.")
    private boolean remove;

    @Override
    protected CommandResult execute() throws InterruptedException {
        boolean ofKey = format != null || schema != null || remove;
        if (ofKey != (key != null)) {
            throw usageError(
                    "KEY must be combined with --format, --schema or --remove, and these options require a KEY");
        } else if (remove && (format != null || schema != null)) {
            throw usageError("--remove cannot be combined with --format or --schema");
        }
        String path = KeyName.parsePrefix(namespace).namespaceApiPath() + "/formats";
        NamespaceFormats settings = client().get(path, NamespaceFormats.class);
        Map<String, Declaration> keys = settings.declarations();
        if (key != null) {
            keys.compute(key, (_, old) -> remove ? null : changed(old == null ? new Declaration(null, null) : old));
        }
        NamespaceFormats wanted =
                new NamespaceFormats(settings.version(), check == null ? settings.check() : check, keys);
        if (!wanted.equals(settings)) {
            settings = client().send("PUT", path, wanted, NamespaceFormats.class);
        }
        List<String> lines = new ArrayList<>(List.of("check: " + settings.check()));
        Table table = new Table("KEY", "FORMAT", "SCHEMA");
        settings.declarations()
                .forEach((name, declared) -> table.row(
                        name,
                        Objects.requireNonNullElse(declared.format(), ""),
                        declared.schema() == null ? "" : "yes"));
        if (!settings.declarations().isEmpty()) {
            lines.addAll(table.lines());
        }
        return new CommandResult(settings, lines);
    }

    private Declaration changed(Declaration old) {
        return new Declaration(format == null ? old.format() : format, schema == null ? old.schema() : read(schema));
    }

    private static Map<String, Object> read(Path file) {
        byte[] text = PlannedChange.read(null, file, InputStream.nullInputStream());
        try {
            JsonNode json = Json.mapper().readTree(TextFile.decode(text));
            if (!json.isObject()) {
                throw new CliException("the schema in " + file + " must be a JSON object");
            }
            return Json.mapper().convertValue(json, new TypeReference<>() {});
        } catch (NotTextException e) {
            throw new CliException("cannot read " + file + ": " + e.getMessage());
        } catch (JsonProcessingException e) {
            throw new CliException(
                    file + " is not valid JSON: line " + e.getLocation().getLineNr() + ", column "
                            + e.getLocation().getColumnNr() + ": " + e.getOriginalMessage());
        }
    }
}
