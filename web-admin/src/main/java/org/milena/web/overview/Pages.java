package org.milena.web.overview;

import org.milena.web.page.CurrentUrl;

/** The URLs of the pages to which problems link. */
final class Pages {

    /** The parameter of the overview that selects one {@link ProblemList}. */
    static final String LIST = "list";

    private Pages() {
    }

    static String list(String id) {
        return CurrentUrl.of("overview", LIST, id);
    }

    static String brokers() {
        return CurrentUrl.ofPath("brokers");
    }

    static String health() {
        return CurrentUrl.ofPath("status");
    }

    static String topic(String name) {
        return CurrentUrl.of("topic", "name", name);
    }

    static String retention(String topic) {
        return CurrentUrl.of("topic-settings", "name", topic, "q", "retention");
    }

    static String group(String name) {
        return CurrentUrl.of("group", "name", name);
    }
}
