package org.milena.web.messages.page;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.milena.records.BusyException;
import org.milena.records.Search;
import org.milena.records.SearchQuery;
import org.milena.records.filter.ExpressionException;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.Export;

/** What a search has found, as a file. Its address has the parameters of the page; a search that is no longer kept is done again. */
@WebServlet({"/messages.csv", "/messages.jsonl"})
public class MessageFile extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final long PATIENCE_MS = 60_000;

    @Inject
    private transient CurrentUser me;

    @Inject
    private transient MessageServices services;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (!me.isReader()) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        Search search;
        try {
            SearchQuery query = new SearchParameters(request::getParameter).query();
            search = services.searches().find(me.getName(), query).orElse(null);
            if (search == null) {
                search = services.searches().start(me.caller(), query);
                search.await(PATIENCE_MS);
            }
        } catch (IllegalArgumentException | ExpressionException e) {
            response.sendError(HttpServletResponse.SC_BAD_REQUEST, e.getMessage());
            return;
        } catch (BusyException e) {
            response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE, e.getMessage());
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        Export export = request.getServletPath().endsWith(".csv") ? Export.CSV : Export.JSON_LINES;
        response.setContentType(export.contentType());
        response.setHeader("Content-Disposition", "attachment; filename=\"" + export.fileName(search.query().topic(), Instant.now()) + "\"");
        response.setHeader("Cache-Control", "no-store");
        try (Writer out = new BufferedWriter(new OutputStreamWriter(response.getOutputStream(), StandardCharsets.UTF_8))) {
            export.write(search.messages(), services.reader(), out);
        }
    }
}
