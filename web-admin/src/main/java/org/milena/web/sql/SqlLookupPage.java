package org.milena.web.sql;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import org.milena.sql.message.LookupResult;
import org.milena.sql.message.TableDescription.Kind;
import org.milena.sql.message.Warning;
import org.milena.sql.protocol.Json;
import org.milena.web.page.InputException;
import org.milena.web.service.ServiceClient;
import org.omnifaces.util.Faces;

/** Looks up a row by its key. The URL holds the table and, as {@code key.COLUMN}, each part of the key. */
@Named
@RequestScoped
public class SqlLookupPage {

    /**
     * A column with a value.
     *
     * @param value null for NULL, and for a part of the key that was not given
     */
    public record Cell(String name, String type, String value) {
    }

    @Inject
    private SqlApi api;

    private List<String> tables = List.of();
    private List<Cell> key;
    private List<Cell> row;
    private List<Warning> warnings = List.of();
    private String problem = "";

    public String getTable() {
        return Faces.getRequestParameterMap().getOrDefault("table", "").strip();
    }

    /** A failure leaves the form on the page, so that the user can correct the input. */
    public void load() {
        if (!api.isDeployed() || !api.isMayQuery()) {
            return;
        }
        try {
            tables = api.tables().items().stream().map(table -> table.name()).toList();
            if (getTable().isEmpty()) {
                return;
            }
            key = api.table(getTable()).columns().stream().filter(column -> column.kind() == Kind.KEY)
                    .map(column -> new Cell(column.name(), column.type(), Faces.getRequestParameter("key." + column.name()))).toList();
            if (!key.isEmpty() && key.stream().allMatch(cell -> cell.value() != null)) {
                row = lookUp();
            }
        } catch (InputException e) {
            problem = e.getMessage();
        }
    }

    private List<Cell> lookUp() {
        String parameters = key.stream().map(cell -> ServiceClient.encode(cell.name()) + "=" + ServiceClient.encode(cell.value()))
                .collect(Collectors.joining("&"));
        LookupResult result = api.get(SqlApi.tablePath(getTable()) + "/row?" + parameters, LookupResult.class, SqlApi.ENGINE_TIMEOUT);
        warnings = result.warnings() == null ? List.of() : result.warnings();
        return !result.found() ? List.of() : result.columns().stream()
                .map(column -> new Cell(column.name(), column.type(), Rows.text(Json.MAPPER.valueToTree(result.row().get(column.name()))))).toList();
    }

    public List<String> getTables() {
        return tables;
    }

    /** The key's columns with what was entered; null until a table is chosen. */
    public List<Cell> getKey() {
        return key;
    }

    /** Null before a look-up, and empty if the key has no row. */
    public List<Cell> getRow() {
        return row;
    }

    public List<Warning> getWarnings() {
        return warnings;
    }

    public String getProblem() {
        return problem;
    }
}
