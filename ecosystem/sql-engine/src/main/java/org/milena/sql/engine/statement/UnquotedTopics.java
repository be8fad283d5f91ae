package org.milena.sql.engine.statement;

import java.util.Optional;
import java.util.stream.Stream;
import org.milena.sql.protocol.Tokens;
import org.milena.sql.protocol.Tokens.Token;

/** Recognizes a topic's name that lacks its backticks. Flink takes the dots of {@code shop.orders} for those of a catalog and a database. */
final class UnquotedTopics {

    private UnquotedTopics() {
    }

    /** Returns a sentence with the quoted name, if the token is part of a table's name that has a dot or a hyphen. */
    static Optional<String> advice(Tokens tokens, int index) {
        if (!isNamePart(tokens.get(index))) {
            return Optional.empty();
        }
        int first = index;
        while (continuesName(tokens, first)) {
            first--;
        }
        int last = index;
        while (continuesName(tokens, last + 1)) {
            last++;
        }
        String name = tokens.text().substring(tokens.get(first).start(), tokens.get(last).end());
        boolean needsQuotes = name.contains(".") || name.contains("-");
        return needsQuotes && startsTable(tokens, first)
                ? Optional.of("Put a topic's name in backticks if it has a dot or a hyphen: `" + name + "`.") : Optional.empty();
    }

    private static boolean continuesName(Tokens tokens, int index) {
        Token previous = tokens.get(index - 1);
        return isNamePart(previous) && isNamePart(tokens.get(index)) && previous.end() == tokens.get(index).start();
    }

    private static boolean isNamePart(Token token) {
        return token.kind() == Tokens.Kind.WORD || token.kind() == Tokens.Kind.SYMBOL && token.text().matches("[-.0-9]");
    }

    /** Looks for the keyword before the name, or before the list that it is in. The FROM of {@code EXTRACT(DAY FROM} is not one. */
    private static boolean startsTable(Tokens tokens, int first) {
        int keyword = first - 1;
        if (tokens.get(keyword).is(",")) {
            while (keyword > 0 && Stream.of("FROM", "SELECT", "BY", "(").noneMatch(tokens.get(keyword)::is)) {
                keyword--;
            }
        }
        boolean fromClause = tokens.get(keyword).is("FROM") && !tokens.get(keyword - 2).is("(");
        return fromClause || Stream.of("JOIN", "INTO", "TABLE").anyMatch(tokens.get(keyword)::is);
    }
}
