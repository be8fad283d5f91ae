package org.milena.web.connect;

import org.milena.web.page.Texts;

/** The texts of the Connect pages in the user's language. */
public final class ConnectTexts {

    private ConnectTexts() {
    }

    public static String of(String key, Object... values) {
        return Texts.of("Connect", key, values);
    }
}
