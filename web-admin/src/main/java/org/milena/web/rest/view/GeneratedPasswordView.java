package org.milena.web.rest.view;

/** A user's generated password, which no other response contains. */
public record GeneratedPasswordView(String name, String password) {

    /** Omits the password. */
    @Override
    public String toString() {
        return "GeneratedPasswordView[name=" + name + "]";
    }
}
