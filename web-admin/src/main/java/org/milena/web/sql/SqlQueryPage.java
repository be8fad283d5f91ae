package org.milena.web.sql;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletResponse;
import org.milena.sql.message.rest.QueryView;
import org.milena.sql.message.rest.StateTtl;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.milena.web.service.ServiceClient;
import org.omnifaces.util.Faces;

/** One persistent query, which its author or an administrator can pause, resume and drop. */
@Named
@RequestScoped
public class SqlQueryPage {

    @Inject
    private SqlApi api;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private boolean loaded;
    private Query query;
    private String problem = "";
    private String confirmation = "";
    private boolean lossAccepted;

    public String getName() {
        return Faces.getRequestParameterMap().getOrDefault("name", "");
    }

    public void load() {
        if (loaded || !api.isDeployed()) {
            return;
        }
        loaded = true;
        try {
            if (getName().isEmpty()) {
                throw new RefusedException(HttpServletResponse.SC_NOT_FOUND, Texts.of("Sql", "query.unnamed"));
            }
            query = Query.of(api.get(SqlApi.queryPath(getName()), QueryView.class, ServiceClient.SHORT_TIMEOUT));
        } catch (InputException e) {
            problem = e.getMessage();
            if (e instanceof RefusedException refused && refused.status() == HttpServletResponse.SC_NOT_FOUND
                    && Faces.getRequestHeader("X-Milena-Refresh") == null) {
                Faces.setResponseStatus(HttpServletResponse.SC_NOT_FOUND);
            }
        }
    }

    /** Null if it cannot be loaded. */
    public Query getQuery() {
        load();
        return query;
    }

    public String getProblem() {
        return problem;
    }

    public boolean isMayChange() {
        return getQuery() != null && (me.isAdministrator() || me.getName().equals(query.view().author()));
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(String confirmation) {
        this.confirmation = confirmation;
    }

    public boolean isLossAccepted() {
        return lossAccepted;
    }

    public void setLossAccepted(boolean lossAccepted) {
        this.lossAccepted = lossAccepted;
    }

    public void pause() {
        change("pause", "");
    }

    public void resume() {
        change("resume", "");
    }

    /** Resumes a query whose uncommitted output has expired. */
    public void acceptLoss() {
        if (!lossAccepted) {
            throw new InputException(Texts.of("Sql", "loss.unconfirmed"));
        }
        change("resume", "?acceptLoss=true");
    }

    /** Resumes a query whose checkpoint is older than its committed output. */
    public void acceptDuplicates() {
        if (!new SqlFields(Faces.getRequest(), "duplicates:").flag("accepted")) {
            throw new InputException(Texts.of("Sql", "duplicates.unconfirmed"));
        }
        change("resume", "?acceptDuplicates=true");
    }

    public void changeStateTtl() {
        StateTtl ttl = new StateTtl(new SqlFields(Faces.getRequest(), "ttl:").number("ms", "ttl.invalid"));
        api.send("PUT", SqlApi.queryPath(getName()) + "/state-ttl", ttl, SqlApi.ENGINE_TIMEOUT);
        notices.addAndRedirect(Texts.of("Sql", "ttl.done", getName()), CurrentUrl.of("sql-query", "name", getName()));
    }

    private void change(String action, String parameters) {
        api.send("POST", SqlApi.queryPath(getName()) + "/" + action + parameters, null, SqlApi.ENGINE_TIMEOUT);
        notices.addAndRedirect(Texts.of("Sql", action + ".done", getName()), CurrentUrl.of("sql-query", "name", getName()));
    }

    public void drop() {
        if (!confirmation.strip().equals(getName())) {
            throw new InputException(Texts.of("Sql", "drop.mismatch", getName()));
        }
        api.send("DELETE", SqlApi.queryPath(getName()), null, SqlApi.ENGINE_TIMEOUT);
        notices.addAndRedirect(Texts.of("Sql", "drop.done", getName()), CurrentUrl.ofPath("sql-queries"));
    }
}
