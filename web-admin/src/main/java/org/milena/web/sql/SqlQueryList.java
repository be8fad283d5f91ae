package org.milena.web.sql;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import org.milena.web.page.InputException;

/** The list of persistent queries, and the state of the service that runs them. */
@Named
@RequestScoped
public class SqlQueryList {

    @Inject
    private SqlApi api;

    private JsonObject status = JsonValue.EMPTY_JSON_OBJECT;
    private List<Query> queries = List.of();
    private String problem = "";

    /** A failure is shown inside the part of the page that refreshes itself, where it replaces figures that are no longer true. */
    public void load() {
        if (!api.isDeployed()) {
            return;
        }
        try {
            status = api.get("/status");
            problem = status.getString("state", "").equals("ready") ? "" : status.getString("message", "");
            queries = Members.objects(api.get("/queries"), "items").stream().map(Query::of).toList();
        } catch (InputException e) {
            problem = e.getMessage();
        }
    }

    public List<Query> getQueries() {
        return queries;
    }

    public String getProblem() {
        return problem;
    }

    public boolean isStatusKnown() {
        return !status.isEmpty();
    }

    public boolean isExternal() {
        return status.getString("flink", "").equals("external");
    }

    public boolean isSharedCheckpoints() {
        return status.getBoolean("sharedCheckpoints", false);
    }

    public String getActiveServer() {
        return status.getString("activeServer", "");
    }

    /** The most persistent queries, or -1. */
    public long getLimit() {
        return status.get("limits") instanceof JsonObject limits ? Members.count(limits, "queries") : -1;
    }
}
