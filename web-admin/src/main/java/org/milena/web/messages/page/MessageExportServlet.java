package org.milena.web.messages.page;

import jakarta.ejb.EJB;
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
import java.util.List;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.records.Search;
import org.milena.records.SearchQuery;
import org.milena.records.TooManySearchesException;
import org.milena.records.filter.ExpressionException;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.ExportFormat;
import org.milena.web.page.Await;
import org.milena.web.page.InputException;

/**
 * Exports the results of a search. It takes the same parameters as the message list, and runs the search again if its results are no longer cached.
 */
@WebServlet({"/messages.csv", "/messages.jsonl"})
public class MessageExportServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final long WAIT_MS = 60_000;

    @EJB
    private transient TopicOperations topics;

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
        try {
            SearchQuery query = new SearchParameters(request::getParameter, Instant.now()).query();
            Await.result(topics.describe(me.caller(), query.topic())); // fails if the topic does not exist or the user may not see it
            Search search = services.searches().find(me.getName(), query).filter(cached -> cached.state() != Search.State.FAILED).orElse(null);
            if (search == null) {
                search = services.searches().start(me.caller(), query);
                search.await(WAIT_MS);
            }
            write(search, request.getServletPath().endsWith(".csv") ? ExportFormat.CSV : ExportFormat.JSON_LINES, response);
        } catch (InputException | ExpressionException e) {
            response.sendError(HttpServletResponse.SC_BAD_REQUEST, e.getMessage());
        } catch (OperationException e) {
            response.sendError(status(e), e.getMessage());
        } catch (TooManySearchesException e) {
            response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        }
    }

    private void write(Search search, ExportFormat export, HttpServletResponse response) throws IOException {
        Search.Progress progress = search.progress();
        if (progress.state() == Search.State.FAILED) {
            response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE, String.join("; ", progress.problems()));
            return;
        }
        List<String> incomplete = ExportFormat.whyIncomplete(progress, search.older().or(search::newer).isPresent());
        String name = export.fileName(search.query().topic(), Instant.now(), !incomplete.isEmpty());
        response.setContentType(export.contentType());
        response.setHeader("Content-Disposition", "attachment; filename=\"" + name + "\"");
        response.setHeader("Cache-Control", "no-store");
        if (!incomplete.isEmpty()) {
            response.setHeader("X-Milena-Truncated", String.join(", ", incomplete));
        }
        try (Writer out = new BufferedWriter(new OutputStreamWriter(response.getOutputStream(), StandardCharsets.UTF_8))) {
            export.write(search.messages(), incomplete, services.reader(search.query().topic()), out);
        }
    }

    static int status(OperationException failure) {
        return switch (failure.error()) {
            case "UNKNOWN_TOPIC_OR_PARTITION", "INVALID_TOPIC_EXCEPTION", "RESOURCE_NOT_FOUND" -> HttpServletResponse.SC_NOT_FOUND;
            case "INVALID_REQUEST" -> HttpServletResponse.SC_BAD_REQUEST;
            case "TOPIC_AUTHORIZATION_FAILED" -> HttpServletResponse.SC_FORBIDDEN;
            default -> HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        };
    }
}
