package io.latchkey.server.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.server.cli.command.ApiCommand;
import io.latchkey.server.cli.command.CliFailure;
import io.latchkey.server.cli.command.ExitCode;
import io.latchkey.server.cli.command.KeyName;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "put",
        description =
                "Set the value of a key, or of several at once; every value they have had stays in their history.",
        footer = {
            "  latchkey put orders/pool.max 30 -m 'Black Friday'",
            "  latchkey put orders/limits.json --file limits.json",
            "  latchkey put orders -f app.yaml -f limits.json  files as keys, all or none",
            "  latchkey put jvm/flags -- -mx512m               a value that begins with -",
            "  kubectl get cm app -o yaml | latchkey put orders/app.yaml",
            "  latchkey put orders/pool.max 40 --wait 10s      until all applications have it",
            "  latchkey put orders/pool.max 40 --if-version 3  only over version 3",
            "  latchkey put orders/pool.max 40 --if-version 0  only if it is new"
        })
public final class PutCommand extends ApiCommand {
    @Mixin
    private final Signature signature = new Signature();

    @Mixin
    private final CheckOption check = new CheckOption();

    @Mixin
    private final DeliveryWait delivery = new DeliveryWait();

    @Parameters(
            index = "0",
            paramLabel = "KEY",
            description = "NAMESPACE/KEY; with several files, or without a key, each file is a key by its name there")
    private String key = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description =
                    "The value; '' is an empty one. Without it, and without --file, it is read from standard input.")
    private @Nullable String value;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Take the value from a file; - is standard input. Several make one release.")
    private List<Path> files = List.of();

    @Option(
            names = "--override",
            description = "Past the review of the namespace; takes a comment and the right to administer it.")
    private boolean override;

    @Override
    protected Answer answer() throws InterruptedException {
        if (value != null && !files.isEmpty()) {
            throw misused("give a VALUE or a --file, not both");
        }
        if (delivery.isStrictWithoutWait()) {
            throw misused("--strict requires --wait");
        }
        if (files.size() > 1 || (!files.isEmpty() && isFolder())) {
            return putAll();
        }
        Path file = files.isEmpty() ? null : files.get(0);
        KeyName name = KeyName.parse(key);
        if (override) {
            return putPastReview(name, file);
        }
        byte[] bytes = bytes(file);
        Map<String, String> headers = new TreeMap<>(signature.headers());
        headers.putAll(check.headers());
        headers.put("Content-Type", isText(bytes) ? "text/plain; charset=utf-8" : "application/octet-stream");
        JsonNode answer = client().send("PUT", name.in("keys"), headers, bytes);
        print(new Answer(answer, name + " version " + answer.path("version").asText()));
        CheckOption.tell(answer, this::say);
        String encoding = isText(bytes) ? null : encodingOf(bytes);
        if (encoding != null) {
            say("this text is not in UTF-8, so applications can't read it as text. If it is in " + encoding
                    + ", publish it again by: iconv -f " + encoding + " -t UTF-8 " + (file == null ? "FILE" : file)
                    + " | latchkey put " + name);
        }
        delivery.await(
                client(),
                name,
                answer.path("zxid").asText(),
                "version " + answer.path("version").asText(),
                asJson() ? this::say : out()::println,
                this::say);
        return Answer.NONE;
    }

    /** Whether files are to be keys by their own names there. */
    private boolean isFolder() {
        return key.endsWith("/") || KeyName.parsePrefix(key).key().isEmpty();
    }

    private Answer putPastReview(KeyName name, @Nullable Path file) throws InterruptedException {
        if (signature.ifVersion != null) {
            throw misused("--override goes without --if-version");
        }
        KeysRequest release = new KeysRequest(new KeyName(name.namespace(), ""));
        release.put(name.key(), bytes(file));
        return send(release);
    }

    private Answer putAll() throws InterruptedException {
        if (!isFolder()) {
            throw misused("several files are keys by their names: end " + key + " with a slash, or give a namespace");
        } else if (signature.ifVersion != null) {
            throw misused("--if-version is for one key");
        }
        KeysRequest release = new KeysRequest(KeyName.parsePrefix(key));
        for (Path one : files) {
            release.put(one, bytes(one));
        }
        return send(release);
    }

    private Answer send(KeysRequest release) throws InterruptedException {
        JsonNode answer = release.send(client(), signature.body(override), check);
        CheckOption.tell(answer, this::say);
        print(new Answer(answer, KeysRequest.outcome(answer)));
        if (answer.path("changed").asInt() > 0) {
            delivery.await(
                    client(),
                    KeyName.parsePrefix(key),
                    answer.path("zxid").asText(),
                    "the release",
                    asJson() ? this::say : out()::println,
                    this::say);
        }
        return Answer.NONE;
    }

    /** How to write what was probably meant: an empty value, or KEY=VALUE in one word. */
    private String otherwise() {
        String[] pair = key.split("=", 2);
        return pair.length == 2
                ? "To set " + pair[0] + " write: latchkey put " + pair[0] + " " + pair[1]
                : "An empty value is: latchkey put " + key + " ''";
    }

    private byte[] bytes(@Nullable Path file) {
        byte[] read = NewValue.read(value, file, context().stdin());
        boolean fromFile = file != null && !file.toString().equals("-");
        if (value == null && read.length == 0 && !fromFile) {
            // this happens in a job whose variable is not set, or behind a command that failed
            throw new CliFailure(
                    ExitCode.USAGE,
                    "there is no value, and standard input is empty; nothing was changed. " + otherwise());
        }
        if (value == null) {
            check.refuseStray(Map.of(fromFile ? String.valueOf(file) : "standard input", read));
        }
        return read;
    }

    /** What a text that is not UTF-8 is probably in; null for pictures, keys and archives, as their bytes show. */
    private static @Nullable String encodingOf(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff);
        if (mark == 0xfeff || mark == 0xfffe) {
            return "UTF-16";
        }
        boolean control = IntStream.range(0, bytes.length)
                .anyMatch(i -> bytes[i] >= 0 && Character.isISOControl(bytes[i]) && !Character.isWhitespace(bytes[i]));
        return control ? null : "GBK";
    }

    private static boolean isText(byte[] bytes) {
        return Values.text(bytes) != null; // otherwise these are bytes, which are a valid value
    }
}
