package org.milena.sql.engine.expression.function;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;

/** Functions on JSON as text. Flink's ignore whatever follows the first value, and JSON_QUOTE damages emoji and control characters. */
public final class JsonText extends ScalarReplacement {

    private static final long serialVersionUID = 1;
    private static final JsonFactory JSON = new JsonFactory();
    private static final StringData INVALID = StringData.fromString("{");
    private static final Pattern NULL_OUTSIDE_STRINGS = Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")|null");
    private static final int LAST_ASCII = 127;

    JsonText(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    /** WHOLE_JSON returns text that is one JSON value, and in the place of any other one that Flink recognizes as invalid. */
    public StringData eval(StringData text) {
        if (text == null) {
            return null;
        } else if (function == Replacement.JSON_QUOTE) {
            return quote(text.toString());
        } else if (function == Replacement.WITHOUT_NULLS) { // Flink's JSON_EXISTS takes a member that is null for a missing one.
            return StringData.fromString(NULL_OUTSIDE_STRINGS.matcher(text.toString()).replaceAll(found -> found.group(1) == null ? "false" : "$1"));
        }
        StringData ifInvalid = function == Replacement.WHOLE_JSON ? INVALID : text;
        try (JsonParser parser = JSON.createParser(text.toString())) {
            boolean isUnquoted = parser.nextToken() == JsonToken.VALUE_STRING && function == Replacement.JSON_UNQUOTE;
            StringData result = isUnquoted ? StringData.fromString(parser.getText()) : text;
            return parser.skipChildren().nextToken() == null ? result : ifInvalid;
        } catch (IOException e) {
            return ifInvalid;
        }
    }

    /** Like Flink, this also escapes a slash and everything outside ASCII. */
    private static StringData quote(String text) {
        StringBuilder result = new StringBuilder("\"");
        for (char unit : JsonStringEncoder.getInstance().quoteAsString(text)) {
            result.append(unit > LAST_ASCII ? "\\u" + HexFormat.of().toHexDigits(unit) : unit == '/' ? "\\/" : unit);
        }
        return StringData.fromString(result.append('"').toString());
    }
}
