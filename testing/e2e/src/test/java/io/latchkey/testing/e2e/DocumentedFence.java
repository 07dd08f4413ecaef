package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.RealisticTokens;
import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An SQL block of the documentation, which creates the fence table and then checks a fencing token, or cleans it up.
 *
 * @param heading the comment on the first line, which names the database
 */
record DocumentedFence(String heading, List<String> statements) {
    static final String POSTGRESQL = "-- PostgreSQL";
    static final String MYSQL = "-- MySQL and MariaDB";
    static final String CLEANUP = "-- Cleanup";

    private static final Pattern BLOCK = Pattern.compile("```sql\n([^\n]*)\n(.*?)```", Pattern.DOTALL);
    private static final Pattern PARAMETER = Pattern.compile(":(lock|token)\\b");

    /** The types in which clients supply a fencing token. The HTTP API and the CLI supply a string. */
    private static final List<LongFunction<Object>> BINDINGS =
            List.of(Long::valueOf, token -> Long.toString(token), BigDecimal::valueOf);

    /** Returns every SQL block of the manual, its translations and the READMEs. */
    static List<DocumentedFence> all() throws IOException {
        List<Path> pages = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Repository.ROOT.resolve("docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        Stream.of(
                        "README.md",
                        "README.zh.md",
                        "samples/README.md",
                        "integrations/python/README.md",
                        "integrations/node/README.md")
                .map(Repository.ROOT::resolve)
                .forEach(pages::add);
        List<DocumentedFence> fences = new ArrayList<>();
        for (Path page : pages) {
            BLOCK.matcher(Files.readString(page)).results().forEach(block -> {
                List<String> statements = List.of(block.group(2).strip().split(";"));
                fences.add(new DocumentedFence(block.group(1), statements));
            });
        }
        return fences;
    }

    static DocumentedFence of(String heading) throws IOException {
        List<DocumentedFence> found = all().stream()
                .filter(fence -> fence.heading.equals(heading))
                .distinct()
                .toList();
        assertThat(found)
                .as("the different SQL blocks that start with '%s'", heading)
                .hasSize(1);
        return found.get(0);
    }

    /** Replaces the fence table. This and all other methods require a connection without auto-commit. */
    void createTable(Connection db) throws SQLException {
        try (Statement statement = db.createStatement()) {
            statement.execute("DROP TABLE IF EXISTS latchkey_fence");
            statement.execute(statements.get(0));
        }
        db.commit();
    }

    void assertFencesWithEveryBinding(Connection db) throws Exception {
        createTable(db);
        for (LongFunction<Object> binding : BINDINGS) {
            String type = binding.apply(0).getClass().getSimpleName();
            RealisticTokens.assertFences(heading + " with a " + type, token -> admits(db, type, binding.apply(token)));
        }
    }

    /** Runs one transaction as the manual describes, and returns whether it was committed. */
    boolean admits(Connection db, String lock, Object token) throws SQLException {
        boolean admitted = false;
        for (String sql : statements.subList(1, statements.size())) {
            try (PreparedStatement statement =
                    db.prepareStatement(PARAMETER.matcher(sql).replaceAll("?"))) {
                List<String> names =
                        PARAMETER.matcher(sql).results().map(MatchResult::group).toList();
                for (int i = 0; i < names.size(); i++) {
                    statement.setObject(i + 1, names.get(i).equals(":lock") ? lock : token);
                }
                ResultSet rows = statement.execute() ? statement.getResultSet() : null;
                admitted = rows != null && rows.next();
            }
        }
        if (admitted) {
            db.commit();
        } else {
            db.rollback();
        }
        return admitted;
    }
}
