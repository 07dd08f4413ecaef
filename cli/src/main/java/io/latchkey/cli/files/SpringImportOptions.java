package io.latchkey.cli.files;

import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.migration.ImportBatch;
import io.latchkey.cli.migration.SpringRepository;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The part of {@code latchkey import} that is specific to a Spring Cloud Config repository. */
final class SpringImportOptions {
    @Option(
            names = "--search-paths",
            paramLabel = "PATH[,PATH...]",
            split = ",",
            hideParamSyntax = true,
            description = "With --from spring: the config server's search-paths, which may contain *, {application} and"
                    + " {profile}. Required if subdirectories have property files; use . for none.")
    private List<String> searchPaths = List.of();

    boolean hasSearchPaths() {
        return !searchPaths.isEmpty();
    }

    /** @param prefix the directory in the source that is the top level of the repository */
    List<ImportBatch> read(Path source, String prefix, ForceOption check, Consumer<String> notes) {
        if (InputFiles.isOneFile(source)) {
            throw new CliException(ExitCode.USAGE, source + " must be the repository's directory or a zip archive");
        }
        InputFiles given =
                InputFiles.read(source, SpringRepository::isPropertyFile).under(prefix);
        check.rejectUnintendedContent(given.files());
        List<String> others = given.skipped().stream()
                .filter(path ->
                        path.startsWith(prefix.replaceFirst("^/+|^\\./?$", "")) && !KeyPathMapper.hasIgnoredName(path))
                .toList();
        return SpringRepository.read(given.files(), others, searchPaths, notes);
    }

    /** Reports files that remain from an earlier import, such as a {@code shop-test.yml} in {@code shop}. */
    static void checkStrayFiles(ImportBatch batch, Set<String> existing, boolean abort, Consumer<String> notes) {
        List<String> stray = SpringRepository.strayFiles(batch, existing);
        if (stray.isEmpty()) {
            return;
        }
        String message = "applications also receive these existing files, which are not part of the import: "
                + Table.abbreviate(stray) + "; delete them with 'latchkey rm'";
        if (abort) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    message + ", or keep them with --on-conflict overwrite or skip. Nothing was changed");
        }
        notes.accept("WARNING: " + message);
    }
}
