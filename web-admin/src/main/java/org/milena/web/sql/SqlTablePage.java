package org.milena.web.sql;

import com.fasterxml.jackson.core.JsonProcessingException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Suggestion;
import org.milena.sql.message.TableDescription;
import org.milena.sql.protocol.Json;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** The columns of a table, the other ways to read it that the service suggests, and the form that corrects it. */
@Named
@RequestScoped
public class SqlTablePage {

    private static final List<String> COMMON_TYPES = List.of("STRING", "BOOLEAN", "INT", "BIGINT", "DOUBLE", "DECIMAL(10, 2)", "DATE", "TIMESTAMP(3)",
            "TIMESTAMP_LTZ(3)", "ARRAY<STRING>", "MAP<STRING, STRING>");

    @Inject
    private SqlApi api;

    @Inject
    private Notices notices;

    private TableDescription table;
    private String problem = "";

    public String getName() {
        return Faces.getRequestParameterMap().getOrDefault("name", "");
    }

    /** A table that cannot be built keeps its form, because a correction may be the cause or the remedy. */
    public void load() {
        if (!api.isDeployed()) {
            return;
        }
        if (getName().isEmpty()) {
            throw new InputException(Texts.of("Sql", "table.unnamed"));
        }
        try {
            table = api.table(getName());
        } catch (RefusedException e) {
            if (e.status() != HttpServletResponse.SC_BAD_REQUEST) {
                throw e;
            }
            problem = e.getMessage();
        }
    }

    /** Null if it cannot be built. */
    public TableDescription getTable() {
        return table;
    }

    public String getProblem() {
        return problem;
    }

    public List<String> getCommonTypes() {
        return COMMON_TYPES;
    }

    /** Where the value columns come from: {@code corrected}, {@code inferred} or {@code schema}. */
    public String getOrigin() {
        return !table.inferred() ? "schema" : table.correction() == null || table.correction().columns() == null ? "inferred" : "corrected";
    }

    public CorrectionForm getForm() {
        return new CorrectionForm(table, Faces.getRequest());
    }

    /** A suggestion's button submits its correction, because newer records may lead to another suggestion than the user saw. */
    public String correctionOf(Suggestion suggestion) {
        return SqlApi.toJson(suggestion.correction());
    }

    public void applySuggestion() {
        try {
            store(Json.MAPPER.readValue(Faces.getRequestParameter("suggested:apply"), Correction.class));
        } catch (JsonProcessingException e) {
            throw new InputException("The suggested correction is damaged. Reload the page.");
        }
    }

    public void save() {
        Correction correction = getForm().correction();
        if (correction.equals(Correction.NONE)) {
            reset();
        } else {
            store(correction);
        }
    }

    private void store(Correction correction) {
        api.send("PUT", SqlApi.tablePath(getName()), correction, SqlApi.ENGINE_TIMEOUT);
        notices.addAndRedirect(Texts.of("Sql", "correct.done", getName()), CurrentUrl.of("sql-table", "name", getName()));
    }

    public void reset() {
        api.send("DELETE", SqlApi.tablePath(getName()), null, SqlApi.ENGINE_TIMEOUT);
        notices.addAndRedirect(Texts.of("Sql", "correct.removed", getName()), CurrentUrl.of("sql-table", "name", getName()));
    }
}
