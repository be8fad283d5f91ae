package org.milena.web.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import org.milena.broker.api.access.Role;
import org.milena.web.login.CurrentUser;
import org.omnifaces.util.Faces;

/** The sidebar and the breadcrumb, limited to the pages that the user's role may open. */
@Named
@RequestScoped
public class Menu {

    /**
     * A link in the sidebar.
     *
     * @param page    the path under the context root, which also names the link's icon and its text {@code menu.<page>}
     * @param role    the lowest role that sees the link
     * @param tabs    the sibling pages that are reached through tabs
     * @param details the subordinate pages, whose breadcrumb leads back to this page
     */
    public record Entry(String page, Role role, Set<String> tabs, Set<String> details) {

        private Entry(String page, Role role, String... details) {
            this(page, role, Set.of(), Set.of(details));
        }
    }

    /**
     * A group of links.
     *
     * @param name selects the heading {@code menu.section.<name>}; empty for no heading
     */
    public record Section(String name, List<Entry> entries) {

        private Section(String name, Entry... entries) {
            this(name, List.of(entries));
        }
    }

    private static final List<Section> SECTIONS = List.of(
            new Section("", new Entry("overview", Role.VIEWER)),
            new Section("data",
                    new Entry("topics", Role.VIEWER, "topic", "new-topic", "topic-settings", "topic-cleanup", "topic-bulk", "more-copies",
                            "topic-displaced", "topic-restore"),
                    new Entry("messages", Role.READER, "new-message"),
                    new Entry("schemas", Role.VIEWER, "schema", "new-schema", "schema-config", "schema-delete"),
                    new Entry("groups", Role.VIEWER, "group", "new-group", "group-offsets", "group-cleanup"),
                    new Entry("queues", Role.VIEWER, "queue", "queue-bulk", "group-settings", "group-records"),
                    new Entry("dead-letters", Role.READER, "dead-letter-topic"),
                    new Entry("transactions", Role.VIEWER, "transaction")),
            new Section("processing",
                    new Entry("connectors", Role.VIEWER, "connector", "connector-config", "connector-offsets", "connector-delete", "connect-plugins",
                            "new-connector"),
                    new Entry("sql", Role.VIEWER, Set.of("sql-queries", "sql-lookup"), Set.of("sql-query", "sql-table")),
                    new Entry("migration", Role.ADMINISTRATOR, "new-migration", "migration-progress")),
            new Section("cluster",
                    new Entry("brokers", Role.VIEWER, Set.of("broker-settings", "balance", "backup"), Set.of()),
                    new Entry("status", Role.VIEWER)),
            new Section("access",
                    new Entry("security", Role.ADMINISTRATOR, Set.of("acls", "acl-presets", "denials", "access-check", "quotas"), Set.of()),
                    new Entry("users", Role.ADMINISTRATOR, "user", "new-user", "new-application-user"),
                    new Entry("audit", Role.ADMINISTRATOR)),
            new Section("develop",
                    new Entry("client-config", Role.VIEWER),
                    new Entry("api", Role.VIEWER)));

    @Inject
    private CurrentUser me;

    private String currentPage;

    public List<Section> getSections() {
        return SECTIONS.stream().map(section -> new Section(section.name(), section.entries().stream().filter(this::isPermitted).toList()))
                .filter(section -> !section.entries().isEmpty()).toList();
    }

    /** Whether the requested page is the entry's page, or one of its tabs or details. */
    public boolean isCurrent(Entry entry) {
        return entry.page().equals(currentPage()) || entry.tabs().contains(currentPage()) || entry.details().contains(currentPage());
    }

    /** The page that the breadcrumb leads back to; empty unless the requested page is a detail page. */
    public String getParent() {
        return SECTIONS.stream().flatMap(section -> section.entries().stream())
                .filter(entry -> entry.details().contains(currentPage()) && isPermitted(entry)).map(Entry::page).findFirst().orElse("");
    }

    /** Places the requested page where {@code page} is. It is for a page that several entries share. */
    public void showAs(String page) {
        currentPage = page;
    }

    private boolean isPermitted(Entry entry) {
        return me.getUser().role().includes(entry.role());
    }

    private String currentPage() {
        if (currentPage == null) {
            currentPage = Faces.getViewId().replaceFirst(".*/([^/]+)\\.xhtml$", "$1");
            if (currentPage.equals("messages") && !Faces.getRequestParameterMap().getOrDefault("topic", "").isEmpty()) {
                currentPage = "topic"; // the messages of one topic are a tab of the topic page
            } else if (currentPage.equals("new-group") && "share".equals(Faces.getRequestParameter("type"))) {
                currentPage = "queue";
            }
        }
        return currentPage;
    }
}
