package org.milena.sql.engine.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A query of {@code clauses.txt} or {@code faults.txt}.
 *
 * @param inPostgreSql the text for which PostgreSQL returns the right rows
 * @param message      a part of the expected message, or null if rows are expected
 */
record Case(String query, String inPostgreSql, String message) {

    static List<String> lines(String resource) throws IOException {
        try (InputStream in = Case.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("\\R +", " ").lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        }
    }

    static Case parse(String line) {
        String[] parts = line.split(" !! ");
        String[] texts = parts[0].split(" => ");
        return new Case(texts[0], texts[texts.length - 1], parts.length > 1 ? parts[1] : null);
    }

    @Override
    public String toString() {
        return query;
    }
}
