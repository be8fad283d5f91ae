package org.milena.web.sql;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import org.milena.web.page.Csv;
import org.milena.web.page.InputException;
import org.milena.web.service.ServiceResponse;

/** Converts the rows of an interactive query for the browser and for a spreadsheet. */
final class Rows {

    private Rows() {
    }

    /** A page of a result in which every value is a string or null. */
    static JsonObject asText(JsonObject page) {
        JsonArrayBuilder rows = Json.createArrayBuilder();
        for (JsonObject row : Members.objects(page, "rows")) {
            rows.add(Json.createObjectBuilder().add("op", row.getString("op")).add("values", Json.createArrayBuilder(Members.texts(row, "values"))));
        }
        return Json.createObjectBuilder(page).add("rows", rows).build();
    }

    /**
     * Lines of a CSV file. The rows come from the browser, which still shows a result after the service has deleted it.
     *
     * @param rows a JSON array of arrays
     */
    static String csv(String rows) {
        if (!(new ServiceResponse(0, rows).json().orElse(JsonValue.NULL) instanceof JsonArray array)
                || !array.stream().allMatch(JsonArray.class::isInstance)) {
            throw new InputException("The rows must be a JSON array of arrays.");
        }
        StringBuilder text = new StringBuilder();
        array.forEach(row -> text.append(Csv.line(row.asJsonArray().stream().map(Members::text).toArray(String[]::new))));
        return text.toString();
    }
}
