package io.latchkey.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.latchkey.cli.config.description.KeyDescriptions;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.config.split.ConversionException;
import io.latchkey.server.config.split.FileFormat;
import io.latchkey.server.config.split.JoinedFile;
import io.latchkey.server.config.split.KeyJoiner;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Exports the keys under a prefix as one file. */
record SingleFileExport(ApiClient client, KeyName from, Consumer<String> notes) {
    /** Replaces the file atomically, and returns the number of properties. */
    int write(Path target, FileFormat format, String at) throws InterruptedException {
        JoinedFile file = join(format, at);
        try {
            new DirectoryWriter(target.resolveSibling("."))
                    .write(
                            String.valueOf(target.getFileName()),
                            FileContent.plain(file.text().getBytes(UTF_8)));
            return file.properties();
        } catch (IOException e) {
            throw new CliException("cannot write to " + target + ": " + IoErrorMessages.describe(e));
        }
    }

    JoinedFile join(FileFormat format, String at) throws InterruptedException {
        Map<String, byte[]> values = values(at);
        try {
            JoinedFile file = KeyJoiner.join(format, values, new KeyDescriptions(client, from).read());
            file.warnings().forEach(warning -> notes.accept("WARNING: " + warning));
            return file;
        } catch (ConversionException e) {
            throw new CliException("cannot export " + from + " as one file: " + e.getMessage());
        }
    }

    /** Returns the value of the key that the prefix names, or of the only key under it. */
    String onlyValue(String at) throws InterruptedException {
        SortedMap<String, byte[]> values = values(at);
        String suffix = values.firstKey();
        if (values.size() > 1 && !suffix.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "cannot write the " + values.size() + " files of " + from + " to standard output; specify one key,"
                            + " a directory or a zip archive, or join the keys with --format " + FileFormat.NAMES);
        }
        String text = ValueFormatter.text(values.get(suffix));
        if (text == null) {
            throw new CliException(
                    ExitCode.USAGE,
                    "cannot write the binary value of "
                            + new KeyName(from.namespace(), from.key() + suffix)
                            + " to standard output; specify a directory or a zip archive");
        }
        return text;
    }

    private SortedMap<String, byte[]> values(String at) throws InterruptedException {
        SortedMap<String, byte[]> values = RemoteValues.read(client, from, at).bytes();
        RemoteValues.checkReadPermission(client, from, values.isEmpty(), notes);
        if (values.isEmpty()) {
            throw new CliException(ExitCode.NOT_FOUND, "no keys found under '" + from + "'; nothing was written");
        }
        return values;
    }
}
