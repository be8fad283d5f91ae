package org.milena.web.page;

import java.util.Locale;
import java.util.ResourceBundle;
import org.omnifaces.util.Faces;

/** Looks up the console's localized texts from Java code. Templates access the bundles directly, as in {@code #{topicsText['title']}}. */
public final class Texts {

    private Texts() {
    }

    /**
     * Returns a text in the user's language.
     *
     * @param bundle the name of the resource bundle, such as {@code Topics}
     * @param values the values for the placeholders {@code {0}}, {@code {1}} and so on
     */
    public static String of(String bundle, String key, Object... values) {
        return ofLocale(locale(), bundle, key, values);
    }

    /** Like {@link #of}, for code that runs outside Faces. */
    public static String ofLocale(Locale locale, String bundle, String key, Object... values) {
        return fill(load(bundle, locale).getString(key), values);
    }

    /** Whether the bundle has a text with this key. */
    public static boolean has(String bundle, String key) {
        return load(bundle, locale()).containsKey(key);
    }

    private static ResourceBundle load(String bundle, Locale locale) {
        return ResourceBundle.getBundle("org.milena.web.text." + bundle, locale, Texts.class.getClassLoader());
    }

    /** Returns the user's locale, or English outside a Faces request. */
    static Locale locale() {
        return Faces.hasContext() ? Faces.getLocale() : Locale.ENGLISH;
    }

    /**
     * Replaces the placeholders {@code {0}} to {@code {9}} by the values. No other character is special: unlike in {@code MessageFormat}, apostrophes
     * need no escaping. A value may contain braces.
     */
    static String fill(String text, Object... values) {
        StringBuilder filled = new StringBuilder();
        int from = 0;
        for (int brace = text.indexOf('{'); brace >= 0; brace = text.indexOf('{', brace + 1)) {
            int number = brace + 2 < text.length() && text.charAt(brace + 2) == '}' ? text.charAt(brace + 1) - '0' : -1;
            if (number >= 0 && number < values.length) {
                filled.append(text, from, brace).append(values[number]);
                from = brace + 3;
            }
        }
        return filled.append(text, from, text.length()).toString();
    }
}
