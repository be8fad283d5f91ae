package org.milena.common.text;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a shell would interpret, but a properties file, an environment file and a system property take literally. */
public enum ShellSyntax {

    QUOTES("quotes", "remove the quotes", "[\"“”`]|(^|/)['‘]|['’]$", "(?s)^(\\w+:)?[\"'“‘].*[\"'”’]$"),
    TILDE("a tilde", "write the home directory instead of ~", "^~", null),
    VARIABLE("a variable", "write the variable's value instead of its name", "\\$[{(]|(^|/)\\$[A-Za-z_]|\\$[A-Z_]{2}|^%\\w+%",
            "^(\\w+:)?\\$([A-Z][A-Z_]{2}[A-Z\\d_]*|\\{.+}|\\(.+\\))$"),
    COMMENT("a trailing comment", "move the comment to a line of its own", "\\s(#|//)", "\\s#"),
    /** A properties file takes each backslash as an escape, which turns {@code C:\data} into {@code C:data}. */
    BACKSLASHES("lost its backslashes", "write / or \\\\ between directories", "^[A-Za-z]:[^\\\\/]", null);

    private final String description;
    private final String remedy;
    private final Pattern inPath;
    /** Narrower, because a password or a principal may contain any character. Null if only paths have this syntax. */
    private final Pattern inValue;

    ShellSyntax(String description, String remedy, String inPath, String inValue) {
        this.description = description;
        this.remedy = remedy;
        this.inPath = Pattern.compile(inPath);
        this.inValue = inValue == null ? null : Pattern.compile(inValue);
    }

    public static List<ShellSyntax> inPath(String path) {
        return Stream.of(values()).filter(syntax -> syntax.inPath.matcher(path).find()).toList();
    }

    /** For a name, a principal or a password. */
    public static List<ShellSyntax> inValue(String value) {
        return Stream.of(values()).filter(syntax -> syntax.inValue != null && syntax.inValue.matcher(value).find()).toList();
    }

    /** Completes "The value has ...". */
    public static String describe(List<ShellSyntax> found) {
        return found.stream().map(syntax -> syntax.description).collect(Collectors.joining(" and "));
    }

    /** An imperative sentence without its full stop. */
    public static String remedy(List<ShellSyntax> found) {
        String text = found.stream().map(syntax -> syntax.remedy).collect(Collectors.joining(", and "));
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
