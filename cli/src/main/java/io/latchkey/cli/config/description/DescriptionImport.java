package io.latchkey.cli.config.description;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.config.description.DescriptionText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Stores the descriptions of imported, copied or restored keys, after their values. It reports every text that it does
 * not store in full.
 *
 * @param overwrite whether to replace the descriptions that keys already have
 */
public record DescriptionImport(
        ApiClient client, boolean overwrite, boolean dryRun, PrintWriter out, Consumer<String> notes) {
    /**
     * @param source the texts by key, without the prefix of {@code to}
     * @return the exit code; a rejection does not throw, so that the command still completes its other work
     */
    public int store(KeyName to, Map<String, String> source) throws InterruptedException {
        Map<String, String> texts = valid(to, source);
        try {
            if (!texts.isEmpty()) {
                storeDifferences(to, texts);
            }
            return ExitCode.OK;
        } catch (CliException e) {
            String message =
                    to + ": the values " + (dryRun ? "would be" : "are") + " stored, but not all descriptions: "
                            + e.getMessage() + ". Then run the command again to add them";
            if (e.isTemporary()) {
                throw new CliException(e.exitCode(), message);
            }
            notes.accept(message);
            return e.exitCode();
        }
    }

    /** Reports the descriptions of values whose rollout has not completed. */
    public void skip(KeyName to, Map<String, String> source) {
        if (!source.isEmpty()) {
            notes.accept("WARNING: " + to + ": " + count(source.size())
                    + " not stored; run the command again after the values are published");
        }
    }

    private Map<String, String> valid(KeyName to, Map<String, String> source) {
        Map<String, String> texts = new TreeMap<>();
        Set<String> truncated = new TreeSet<>();
        source.forEach((key, text) -> {
            String line = DescriptionText.oneLine(text);
            String valid = DescriptionText.truncate(line);
            if (!valid.equals(line)) {
                truncated.add(key);
            }
            if (!valid.isEmpty()) {
                texts.put(key, valid);
            }
        });
        if (!truncated.isEmpty()) {
            notes.accept("WARNING: " + to + ": " + count(truncated.size()) + " truncated to "
                    + DescriptionText.LENGTH_MAX + " characters: " + Table.abbreviate(truncated));
        }
        return texts;
    }

    private void storeDifferences(KeyName to, Map<String, String> texts) throws InterruptedException {
        KeyDescriptions target = new KeyDescriptions(client, to);
        Map<String, String> current = target.read();
        Map<String, String> changed = new TreeMap<>(texts);
        current.forEach(changed::remove);
        List<String> conflicts =
                changed.keySet().stream().filter(current::containsKey).toList();
        if (!overwrite && !conflicts.isEmpty()) {
            conflicts.forEach(changed::remove);
            notes.accept(to + ": " + count(conflicts.size()) + " not imported, because the keys already have others: "
                    + Table.abbreviate(conflicts) + "; --on-conflict overwrite replaces them");
        }
        if (!dryRun) {
            target.write(changed, current);
        }
        if (!changed.isEmpty()) {
            out.println(to + ": " + count(changed.size()) + (dryRun ? " would be stored" : " stored"));
        }
    }

    private static String count(int descriptions) {
        return descriptions + (descriptions == 1 ? " description" : " descriptions");
    }
}
