package org.milena.web.sql;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.milena.web.sql.Table.Column;
import org.omnifaces.util.Faces;

/** The columns of a table, and the form that corrects its inferred columns, its key's type and its event time. */
@Named
@RequestScoped
public class SqlTablePage {

    private static final int BLANK_ROWS = 2;
    private static final String FORM = "correct:";
    private static final String DELAY = "watermarkDelayMs";
    private static final List<String> COMMON_TYPES = List.of("STRING", "BOOLEAN", "INT", "BIGINT", "DOUBLE", "DECIMAL(10, 2)", "DATE", "TIMESTAMP(3)",
            "TIMESTAMP_LTZ(3)", "ARRAY<STRING>", "MAP<STRING, STRING>");

    @Inject
    private SqlApi api;

    @Inject
    private Notices notices;

    private Table table;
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
    public Table getTable() {
        return table;
    }

    public String getProblem() {
        return problem;
    }

    public List<String> getCommonTypes() {
        return COMMON_TYPES;
    }

    /** The rows of the form: what was submitted, or else the table's value columns, and blank rows for more. */
    public List<Column> getRows() {
        List<Column> rows = new ArrayList<>(Faces.isPostback() ? submitted() : Table.columns(correction()));
        if (rows.isEmpty() && table != null) {
            rows.addAll(table.columnsOf("value"));
        }
        rows.addAll(Collections.nCopies(BLANK_ROWS, new Column("", "", "value")));
        return rows;
    }

    /** The text of the field for a member of the correction: what was submitted, or else what is stored. */
    public String field(String member) {
        return Objects.requireNonNullElse(Faces.isPostback() ? Faces.getRequestParameter(FORM + member)
                : Members.text(correction().getOrDefault(member, JsonValue.NULL)), "");
    }

    private JsonObject correction() {
        return table == null ? JsonValue.EMPTY_JSON_OBJECT : table.correction();
    }

    /** A row without a name is left out. Names are not stripped, because a JSON member may have spaces in its name. */
    private static List<Column> submitted() {
        String[] names = Faces.getRequestParameterValuesMap().getOrDefault(FORM + "name", new String[0]);
        String[] types = Faces.getRequestParameterValuesMap().getOrDefault(FORM + "type", new String[0]);
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < names.length; i++) {
            if (!names[i].isBlank()) {
                columns.add(new Column(names[i], i < types.length ? types[i].strip() : "", "value"));
            }
        }
        return columns;
    }

    public void save() {
        JsonObjectBuilder correction = Json.createObjectBuilder();
        List<Column> columns = submitted();
        // Inferred columns that the user has left alone keep following the records.
        if (!columns.isEmpty() && !(table != null && table.origin().equals("inferred") && columns.equals(table.columnsOf("value")))) {
            correction.add("columns", toJson(columns));
        }
        for (String member : List.of("keyType", "timeColumn")) {
            if (!field(member).isBlank()) {
                correction.add(member, field(member));
            }
        }
        String delay = field(DELAY).strip();
        if (delay.matches("[0-9]{1,15}")) {
            correction.add(DELAY, Long.parseLong(delay));
        } else if (!delay.isEmpty()) {
            throw new InputException(Texts.of("Sql", "delay.invalid"));
        }
        JsonObject body = correction.build();
        if (body.isEmpty()) {
            reset();
            return;
        }
        api.call("PUT", SqlApi.tablePath(getName()), body, SqlApi.ENGINE_TIMEOUT);
        notices.done(Texts.of("Sql", "correct.done", getName()), CurrentUrl.of("sql-table", "name", getName()));
    }

    private static JsonArrayBuilder toJson(List<Column> columns) {
        JsonArrayBuilder array = Json.createArrayBuilder();
        for (Column column : columns) {
            if (column.type().isEmpty()) {
                throw new InputException(Texts.of("Sql", "correct.untyped", column.name()));
            }
            array.add(Json.createObjectBuilder().add("name", column.name()).add("type", column.type()));
        }
        return array;
    }

    public void reset() {
        api.call("DELETE", SqlApi.tablePath(getName()), null, SqlApi.ENGINE_TIMEOUT);
        notices.done(Texts.of("Sql", "correct.removed", getName()), CurrentUrl.of("sql-table", "name", getName()));
    }
}
