package org.milena.web.schemas;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import org.milena.web.page.CurrentUrl;

/** The URLs of the schema pages. */
@Named
@RequestScoped
public class SchemaLinks {

    static String of(String subject, int version) {
        return CurrentUrl.of("schema", "subject", subject, "version", String.valueOf(version));
    }

    public String version(String subject, int version) {
        return of(subject, version);
    }

    public String comparison(String subject, int version, int other) {
        return of(subject, version) + "&compare=" + other;
    }

    public String deletion(String subject, int version) {
        return CurrentUrl.of("schema-delete", "subject", subject, "version", String.valueOf(version));
    }
}
