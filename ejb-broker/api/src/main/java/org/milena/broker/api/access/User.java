package org.milena.broker.api.access;

import java.util.List;
import java.util.stream.Stream;

/**
 * A user of the console and the REST API.
 *
 * @param topics the prefixes of the topics that the user may access; empty for all topics
 * @param groups the prefixes of the consumer groups that the user may access; empty for all groups
 * @param company whether this is a single sign-on user, whom a trusted proxy or an OIDC provider authenticates. Such a user has no password, and
 *     the role is determined again at each login
 */
public record User(String name, Role role, List<String> topics, List<String> groups, boolean company) {

    public User {
        topics = List.copyOf(topics);
        groups = List.copyOf(groups);
    }

    /** Returns whether the topic prefixes admit this topic. The role is not checked. */
    public boolean mayUseTopic(String topic) {
        return !isLimited() || topics.isEmpty() || topics.stream().anyMatch(topic::startsWith);
    }

    /** Returns whether the group prefixes admit this group. The role is not checked. */
    public boolean mayUseGroup(String group) {
        return !isLimited() || groups.isEmpty() || groups.stream().anyMatch(group::startsWith);
    }

    /**
     * Returns whether the user may access a transactional id. Transactional ids have no prefixes of their own: the topic and group prefixes
     * apply, because an application usually names all three alike.
     */
    public boolean mayUseTransaction(String transactionalId) {
        return !isLimited() || Stream.concat(topics.stream(), groups.stream()).anyMatch(transactionalId::startsWith);
    }

    /** Returns whether topic or group prefixes restrict the user. They never restrict an administrator, who could remove them. */
    public boolean isLimited() {
        return role != Role.ADMINISTRATOR && (!topics.isEmpty() || !groups.isEmpty());
    }
}
