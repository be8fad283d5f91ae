package org.milena.client.security;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The value of {@code sasl.jaas.config}, as text only. Kafka's own parser is not used, because its messages can quote part of a password. */
record JaasEntry(String loginModule, Map<String, String> options) {

    private static final Set<String> FLAGS = Set.of("required", "requisite", "sufficient", "optional");

    static JaasEntry parse(String text) {
        StreamTokenizer tokens = new StreamTokenizer(new StringReader(text));
        tokens.resetSyntax();
        tokens.whitespaceChars(0, ' ');
        tokens.wordChars('!', 0xff);
        "=;/".chars().forEach(tokens::ordinaryChar);
        tokens.quoteChar('"');
        tokens.quoteChar('\'');
        tokens.slashSlashComments(true);
        tokens.slashStarComments(true);
        try {
            expect(tokens.nextToken() == StreamTokenizer.TT_WORD);
            String loginModule = tokens.sval;
            expect(tokens.nextToken() == StreamTokenizer.TT_WORD && FLAGS.contains(tokens.sval.toLowerCase(Locale.ROOT)));
            Map<String, String> options = new LinkedHashMap<>();
            while (tokens.nextToken() == StreamTokenizer.TT_WORD) {
                String name = tokens.sval;
                expect(tokens.nextToken() == '=');
                tokens.nextToken();
                expect(tokens.sval != null && options.put(name, tokens.sval) == null);
            }
            expect(tokens.ttype == ';' && tokens.nextToken() == StreamTokenizer.TT_EOF);
            return new JaasEntry(loginModule, options);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void expect(boolean wellFormed) {
        if (!wellFormed) {
            throw new IllegalArgumentException("sasl.jaas.config must be one entry of the form: LoginModule required name=\"value\" ...;"
                    + " Check the quotes and the final semicolon");
        }
    }

    @Override
    public String toString() {
        return loginModule;
    }
}
