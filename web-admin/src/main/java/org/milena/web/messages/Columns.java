package org.milena.web.messages;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.records.content.DecodedContent;
import org.milena.records.content.JsonFields;
import org.milena.records.content.PlainText;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/** The JSON fields that a list shows as columns. While it extracts their cells, it collects other fields to suggest. For one request. */
public final class Columns {

    private static final int MAX_COLUMNS = 8;
    private static final int MAX_SUGGESTIONS = 40;
    private static final int CELL_LENGTH = 120;

    private final List<String> paths;
    private final Set<String> suggestions = new LinkedHashSet<>();

    /**
     * @param parameter paths separated by commas; a comma within a path is preceded by a backslash
     * @throws InputException if there are too many
     */
    public Columns(String parameter) {
        paths = Arrays.stream(parameter.split("(?<!\\\\),")).map(path -> path.strip().replace("\\,", ",")).filter(path -> !path.isEmpty())
                .distinct().toList();
        if (paths.size() > MAX_COLUMNS) {
            throw new InputException(Texts.of("Messages", "columns.too.many", MAX_COLUMNS));
        }
        suggestions.addAll(paths);
    }

    public List<String> getPaths() {
        return paths;
    }

    public boolean has(String path) {
        return paths.contains(path);
    }

    /** The chosen fields, then scalar fields outside arrays that {@link #cells} has seen. */
    public List<String> getSuggestions() {
        return paths.size() == MAX_COLUMNS ? paths : List.copyOf(suggestions);
    }

    /** The parameter with this field added, or removed if it is already a column. */
    public String toggle(String path) {
        List<String> toggled = new ArrayList<>(paths);
        if (!toggled.remove(path)) {
            toggled.add(path);
        }
        return toggled.stream().map(each -> each.replace(",", "\\,")).collect(Collectors.joining(","));
    }

    /** One text for each column; null where the value lacks the field. Of duplicate fields the last counts, as in an expression. */
    public List<String> cells(DecodedContent value) {
        String[] cells = new String[paths.size()];
        JsonFields.forEach(value, (path, text) -> {
            int column = paths.indexOf(path);
            if (column >= 0) {
                cells[column] = text.isEmpty() ? "\"\"" : PlainText.escapeInvisible(PlainText.abbreviate(text, CELL_LENGTH, false));
            } else if (suggestions.size() < MAX_SUGGESTIONS && isWorthSuggesting(path, text)) {
                suggestions.add(path);
            }
        });
        return Arrays.asList(cells);
    }

    private static boolean isWorthSuggesting(String path, String text) {
        return !text.equals(JsonFields.OBJECT) && !text.equals(JsonFields.ARRAY) && !path.contains("[") && !path.endsWith("\\")
                && PlainText.escapeInvisible(path.strip()).equals(path);
    }
}
