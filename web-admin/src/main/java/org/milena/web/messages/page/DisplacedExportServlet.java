package org.milena.web.messages.page;

import jakarta.ejb.EJB;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.DisplacedExport;
import org.milena.web.messages.ExportFormat;
import org.milena.web.page.Amounts;
import org.milena.web.page.Await;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/** Exports the displaced records that the parameters {@code name}, {@code partition} and {@code id} select. */
@WebServlet({"/displaced.csv", "/displaced.jsonl"})
public class DisplacedExportServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @EJB
    private transient TopicOperations topics;

    @Inject
    private transient CurrentUser me;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (!me.isReader()) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        try {
            String topic = parameter(request, "name");
            int partition = Amounts.parseCount(Texts.of("Topics", "partition"), parameter(request, "partition"), 0, Integer.MAX_VALUE);
            ExportFormat format = request.getServletPath().endsWith(".csv") ? ExportFormat.CSV : ExportFormat.JSON_LINES;
            DisplacedExport export = new DisplacedExport(topic, partition, format,
                    Await.result(topics.exportDisplaced(me.caller(), topic, partition, parameter(request, "id"))));
            response.setContentType(format.contentType());
            response.setHeader("Content-Disposition", export.contentDisposition());
            response.setHeader("Cache-Control", "no-store");
            export.writeTo(response.getOutputStream());
        } catch (InputException e) {
            response.sendError(HttpServletResponse.SC_BAD_REQUEST, e.getMessage());
        } catch (OperationException e) {
            response.sendError(MessageExportServlet.status(e), e.getMessage());
        }
    }

    private static String parameter(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }
}
