package org.milena.web.health;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import org.milena.common.Build;

/** Milena's version and commit, for the console's pages. */
@Named
@ApplicationScoped
public class BuildLabel {

    private final String text = Build.description();

    public String getText() {
        return text;
    }
}
