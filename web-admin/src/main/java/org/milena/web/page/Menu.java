package org.milena.web.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import org.milena.broker.api.access.Role;
import org.milena.web.login.CurrentUser;
import org.omnifaces.util.Faces;

/** The menu of all pages: what the user may see. */
@Named
@RequestScoped
public class Menu {

    /**
     * @param page    its address under the context root
     * @param current it, or a page that belongs to it, is the one that is shown
     */
    public record Entry(String page, boolean current) {

        public String getPage() {
            return page;
        }

        public boolean isCurrent() {
            return current;
        }

        public String getLabel() {
            return "menu." + page;
        }
    }

    private record Item(String page, Role role, Set<String> below) {
    }

    private static final List<Item> ITEMS = List.of(
            new Item("overview", Role.VIEWER, Set.of()),
            new Item("topics", Role.VIEWER, Set.of("topic", "new-topic", "topic-settings", "topic-cleanup", "more-copies")),
            new Item("messages", Role.READER, Set.of("new-message")),
            new Item("groups", Role.VIEWER, Set.of("group", "new-group", "group-offsets", "group-cleanup")),
            new Item("transactions", Role.VIEWER, Set.of("transaction", "dead-letters", "dead-letter-topic")),
            new Item("brokers", Role.VIEWER, Set.of("broker-settings", "balance")),
            new Item("status", Role.VIEWER, Set.of()),
            new Item("security", Role.ADMINISTRATOR, Set.of("acls", "acl-presets", "denials", "access-check", "client-config", "quotas")),
            new Item("client-config", Role.VIEWER, Set.of()),
            new Item("users", Role.ADMINISTRATOR, Set.of("user", "new-user", "new-application-user")),
            new Item("audit", Role.ADMINISTRATOR, Set.of()),
            new Item("api", Role.VIEWER, Set.of()));

    @Inject
    private CurrentUser me;

    public List<Entry> getEntries() {
        String shown = Faces.getViewId().replaceFirst(".*/([^/]+)\\.xhtml$", "$1");
        List<Item> permitted = ITEMS.stream().filter(item -> me.getUser().role().includes(item.role())).toList();
        // A page that the user reaches as a tab of a section needs no entry of its own.
        return permitted.stream().filter(item -> permitted.stream().noneMatch(section -> section.below().contains(item.page())))
                .map(item -> new Entry(item.page(), item.page().equals(shown) || item.below().contains(shown))).toList();
    }

}
