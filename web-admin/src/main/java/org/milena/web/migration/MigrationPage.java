package org.milena.web.migration;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** The last two steps of a migration: watching the lag, and the cut-over. */
@Named
@RequestScoped
public class MigrationPage {

    @Inject
    private Migrations migrations;
    @Inject
    private ListParameters asked;
    @Inject
    private Notices notices;

    private Migration migration;
    private AccessCopy access;

    /** Runs the pressed button first, so that a migration can be removed even if its status cannot be read. */
    public void load() {
        Map<String, String> form = Faces.getRequestParameterMap();
        String name = form.getOrDefault("name", "");
        if (name.isBlank()) {
            throw new InputException(Texts.of("Migration", "name.parameter"));
        }
        String action = Faces.isPostback() ? form.getOrDefault("migration:action", "") : "";
        if (action.equals("remove")) {
            migrations.delete(name);
            notices.addAndRedirect(Texts.of("Migration", "done.removed", name), CurrentUrl.of("migration"));
            return;
        }
        migration = migrations.status(name);
        if (action.equals("cutover")) {
            migrations.cutOver(name, form.containsKey("migration:force"));
            notices.addAndRedirect(Texts.of("Migration", "done.cutover"), CurrentUrl.of("migration-progress", "name", name));
        } else if (action.equals("preview")) {
            access = migrations.access(name);
        } else if (action.equals("access")) {
            copyAccess(name, form.get("migration:seen"));
        }
    }

    private void copyAccess(String name, String seen) {
        access = migrations.access(name);
        if (!access.getFingerprint().equals(seen)) {
            throw new InputException(Texts.of("Migration", "access.changed"));
        }
        access.apply();
        notices.addAndRedirect(Texts.of("Migration", "done.access", access.getAcls().size(), access.getQuotas().size(), access.getSkipped().size()),
                CurrentUrl.of("migration-progress", "name", name));
    }

    /** Null unless the preview was requested. */
    public AccessCopy getAccess() {
        return access;
    }

    /** Null if it could not be loaded. */
    public Migration getMigration() {
        return migration;
    }

    /** The topics that match the search, up to a page of them. */
    public List<Migration.Topic> getTopics() {
        return migration.topics().stream().filter(topic -> matches(topic.name())).limit(asked.getSize()).toList();
    }

    public List<Migration.Group> getGroups() {
        return migration.groups().stream().filter(group -> matches(group.name())).limit(asked.getSize()).toList();
    }

    private boolean matches(String name) {
        return name.toLowerCase(Locale.ROOT).contains(asked.getSearch().toLowerCase(Locale.ROOT));
    }
}
