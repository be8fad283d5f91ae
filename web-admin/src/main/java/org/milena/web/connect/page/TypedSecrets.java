package org.milena.web.connect.page;

import jakarta.faces.view.ViewScoped;
import java.io.Serializable;
import java.util.HashMap;
import org.milena.web.connect.ConnectTexts;
import org.milena.web.page.InputException;

/** Keeps the secrets typed into a form on the server while the form is validated and shown again, so that no page contains them. */
@ViewScoped
public class TypedSecrets implements Serializable {

    /** Stands for a kept secret in the page. */
    static final String PLACEHOLDER = "(as entered)";

    private static final long serialVersionUID = 1L;

    private final HashMap<String, String> kept = new HashMap<>();

    /** Returns what the page shows in place of the secret. */
    public synchronized String keep(String field, String secret) {
        if (secret.isEmpty()) {
            return secret;
        }
        kept.put(field, secret);
        return PLACEHOLDER;
    }

    /** The kept secret if the user left the placeholder in the field, or else what the user typed. */
    public synchronized String resolve(String field, String submitted) {
        if (!submitted.contains(PLACEHOLDER)) {
            return submitted;
        }
        if (!submitted.equals(PLACEHOLDER) || !kept.containsKey(field)) {
            throw new InputException(ConnectTexts.of("secret.again", field));
        }
        return kept.get(field);
    }
}
