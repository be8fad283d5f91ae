package org.milena.sql.engine.expression.function;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.binary.BinaryStringData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;
import org.apache.flink.table.functions.SqlLikeUtils;

/** LIKE and SIMILAR TO whose wildcards also match line breaks, and in which a dot is only a dot. Also checks regular expressions. */
public final class PatternMatch extends ScalarReplacement {
    private static final long serialVersionUID = 1;
    private static final int CACHED_PATTERNS = 64;
    /** Flink's REGEXP finds the empty expression nowhere, and Java also inside an emoji. */
    private static final StringData EMPTY_GROUP = StringData.fromString("(?![\\x{DC00}-\\x{DFFF}])");

    private record Source(String pattern, String escape) {
    }

    private transient Map<Source, Pattern> compiled;

    PatternMatch(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public Object eval(StringData text, StringData pattern) {
        return eval(text, pattern, BinaryStringData.EMPTY_UTF8);
    }

    public Object eval(StringData text, StringData pattern, StringData escape) {
        if (text == null || pattern == null || escape == null) {
            return null;
        }
        String input = text.toString();
        Matcher matcher = cached(new Source(pattern.toString(), escape.toString())).matcher(input);
        if (function == Replacement.REGEXP_INSTR) { // Flink counts an emoji twice.
            return matcher.find() ? input.codePointCount(0, matcher.start()) + 1 : 0;
        }
        return matcher.matches();
    }

    /** Returns a regular expression, or fails if it is invalid. */
    public StringData eval(StringData regex) {
        if (regex != null) {
            cached(new Source(regex.toString(), ""));
        }
        return regex != null && regex.toString().isEmpty() ? EMPTY_GROUP : regex;
    }

    private Pattern cached(Source source) {
        if (compiled == null || compiled.size() > CACHED_PATTERNS) {
            compiled = new HashMap<>();
        }
        return compiled.computeIfAbsent(source, this::compile);
    }

    private Pattern compile(Source source) {
        String escape = source.escape().isEmpty() ? null : source.escape();
        if (function == Replacement.REGEX || function == Replacement.REGEXP_INSTR) {
            return Pattern.compile(source.pattern());
        } else if (function == Replacement.LIKE) {
            return Pattern.compile(SqlLikeUtils.sqlToRegexLike(source.pattern(), escape), Pattern.DOTALL);
        }
        // Flink copies a dot into the regular expression, so a noncharacter stands in for it during the translation.
        String regex = SqlLikeUtils.sqlToRegexSimilar(source.pattern().replace('.', Character.MAX_VALUE),
                escape == null ? null : escape.replace('.', Character.MAX_VALUE));
        return Pattern.compile(regex.replace(String.valueOf(Character.MAX_VALUE), "\\."), Pattern.DOTALL);
    }
}
