package org.milena.web.page;

import jakarta.enterprise.context.SessionScoped;
import jakarta.inject.Named;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.omnifaces.util.Faces;

/** The success messages of a user's session. Each message is shown once, on the next page that the user sees. */
@Named
@SessionScoped
public class Notices implements Serializable {

    private static final long serialVersionUID = 1L;

    private final ArrayList<String> pending = new ArrayList<>();

    public synchronized void add(String text) {
        pending.add(text);
    }

    /** Adds a success message and redirects to a page, so that reloading that page does not repeat the action. */
    public void addAndRedirect(String text, String url) {
        add(text);
        Faces.redirect(url);
    }

    /** Returns and removes the messages that have not been shown yet. */
    public synchronized List<String> take() {
        List<String> taken = List.copyOf(pending);
        pending.clear();
        return taken;
    }
}
