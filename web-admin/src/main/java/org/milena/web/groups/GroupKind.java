package org.milena.web.groups;

import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.web.page.Texts;

/** Consumer groups and share groups use the same forms. Where their wording differs, the share group's text has the prefix {@code share.}. */
public enum GroupKind {

    CONSUMER(""), SHARE("share.");

    private final String prefix;

    GroupKind(String prefix) {
        this.prefix = prefix;
    }

    /** @param type as the broker names it: {@code classic}, {@code consumer} or {@code share} */
    public static GroupKind of(String type) {
        return ShareGroupOperations.TYPE.equals(type) ? SHARE : CONSUMER;
    }

    public boolean isShare() {
        return this == SHARE;
    }

    /** The page of one group of this kind. */
    public String page() {
        return isShare() ? "queue" : "group";
    }

    /** The page that lists the groups of this kind. */
    public String listPage() {
        return isShare() ? "queues" : "groups";
    }

    /** The key of this kind's wording in the bundle {@code Groups}. */
    public String key(String name) {
        return prefix + name;
    }

    String text(String name, Object... values) {
        return Texts.of("Groups", key(name), values);
    }
}
