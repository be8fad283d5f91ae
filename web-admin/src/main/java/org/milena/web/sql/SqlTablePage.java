package org.milena.web.sql;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.milena.web.sql.Table.Column;
import org.omnifaces.util.Faces;

/** The columns of a table, and the form that corrects inferred ones. */
@Named
@RequestScoped
public class SqlTablePage {

    private static final int BLANK_ROWS = 2;
    private static final List<String> COMMON_TYPES = List.of("STRING", "BOOLEAN", "INT", "BIGINT", "DOUBLE", "DECIMAL(10, 2)", "DATE", "TIMESTAMP(3)",
            "TIMESTAMP_LTZ(3)", "ARRAY<STRING>", "MAP<STRING, STRING>");

    @Inject
    private SqlApi api;

    @Inject
    private Notices notices;

    private Table table;

    public String getName() {
        return Faces.getRequestParameterMap().getOrDefault("name", "");
    }

    public void load() {
        if (!api.isDeployed()) {
            return;
        }
        if (getName().isEmpty()) {
            throw new InputException(Texts.of("Sql", "table.unnamed"));
        }
        table = api.table(getName());
    }

    /** Null if it cannot be loaded. */
    public Table getTable() {
        return table;
    }

    public List<String> getCommonTypes() {
        return COMMON_TYPES;
    }

    /** The rows of the form: what was submitted, or else the table's value columns, and blank rows for more. */
    public List<Column> getRows() {
        List<Column> rows = new ArrayList<>(Faces.isPostback() ? submitted() : List.of());
        if (rows.isEmpty() && table != null) {
            rows.addAll(table.columnsOf("value"));
        }
        rows.addAll(Collections.nCopies(BLANK_ROWS, new Column("", "", "value")));
        return rows;
    }

    /** A row without a name is left out. Names are not stripped, because a JSON member may have spaces in its name. */
    private static List<Column> submitted() {
        String[] names = Faces.getRequestParameterValuesMap().getOrDefault("correct:name", new String[0]);
        String[] types = Faces.getRequestParameterValuesMap().getOrDefault("correct:type", new String[0]);
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < names.length; i++) {
            if (!names[i].isBlank()) {
                columns.add(new Column(names[i], i < types.length ? types[i].strip() : "", "value"));
            }
        }
        return columns;
    }

    public void save() {
        JsonArrayBuilder columns = Json.createArrayBuilder();
        for (Column column : submitted()) {
            if (column.type().isEmpty()) {
                throw new InputException(Texts.of("Sql", "correct.untyped", column.name()));
            }
            columns.add(Json.createObjectBuilder().add("name", column.name()).add("type", column.type()));
        }
        api.call("PUT", SqlApi.tablePath(getName()), Json.createObjectBuilder().add("columns", columns).build(), SqlApi.ENGINE_TIMEOUT);
        notices.done(Texts.of("Sql", "correct.done", getName()), CurrentUrl.of("sql-table", "name", getName()));
    }

    public void reset() {
        api.call("DELETE", SqlApi.tablePath(getName()), null, SqlApi.ENGINE_TIMEOUT);
        notices.done(Texts.of("Sql", "correct.removed", getName()), CurrentUrl.of("sql-table", "name", getName()));
    }
}
