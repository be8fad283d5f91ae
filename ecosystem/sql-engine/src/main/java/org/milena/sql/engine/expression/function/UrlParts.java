package org.milena.sql.engine.expression.function;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.stream.Stream;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;

/** PARSE_URL for every scheme. Flink's returns NULL for one that Java cannot connect to, such as wss or s3. */
public final class UrlParts extends ScalarReplacement {

    private static final long serialVersionUID = 1;
    private static final URLStreamHandler ANY_SCHEME = new URLStreamHandler() {
        @Override
        protected URLConnection openConnection(URL url) {
            throw new UnsupportedOperationException("The URL is only parsed");
        }
    };

    UrlParts(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public StringData eval(StringData text, StringData part) {
        return text == null || part == null ? null : StringData.fromString(part(text.toString(), part.toString()));
    }

    /** Returns the first value of a parameter. */
    public StringData eval(StringData text, StringData part, StringData parameter) {
        String query = text == null || parameter == null || !"QUERY".equals(String.valueOf(part)) ? null : part(text.toString(), "QUERY");
        String prefix = parameter + "=";
        return query == null ? null : Stream.of(query.split("&")).filter(pair -> pair.startsWith(prefix)).findFirst()
                .map(pair -> StringData.fromString(pair.substring(prefix.length()))).orElse(null);
    }

    private static String part(String text, String part) {
        try {
            URL url = new URL(null, text, ANY_SCHEME);
            return switch (part) {
                case "PROTOCOL" -> url.getProtocol();
                case "USERINFO" -> url.getUserInfo();
                case "AUTHORITY" -> url.getAuthority();
                case "HOST" -> url.getHost();
                case "PATH" -> url.getPath();
                case "FILE" -> url.getFile();
                case "QUERY" -> url.getQuery();
                case "REF" -> url.getRef();
                default -> null;
            };
        } catch (MalformedURLException e) {
            return null;
        }
    }
}
