package org.milena.web.audit;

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
import java.util.List;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.web.jms.JmsLabels;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Csv;
import org.milena.web.page.InputException;

/** Downloads all results of an audit log search as CSV. Takes the same query parameters as the audit page, and requires the administrator role. */
@WebServlet("/audit.csv")
public class AuditExportServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final int BATCH_SIZE = 1000;

    @EJB
    private transient AuditTrail audit;

    @Inject
    private transient CurrentUser me;

    @Inject
    private transient JmsLabels jmsLabels;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (!me.isAdministrator()) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        AuditSearch search;
        try {
            search = AuditSearch.of(request::getParameter);
        } catch (InputException e) {
            response.sendError(HttpServletResponse.SC_BAD_REQUEST, e.getMessage());
            return;
        }
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader("Content-Disposition", "attachment; filename=\"milena-audit.csv\"");
        response.setHeader("Cache-Control", "no-store");
        try (Writer out = new BufferedWriter(new OutputStreamWriter(response.getOutputStream(), StandardCharsets.UTF_8))) {
            out.write(Csv.BOM + Csv.line("time", "user", "address", "origin", "operation", "subject", "before", "after", "result"));
            long beforeId = Long.MAX_VALUE;
            for (List<Entry> page = page(search, beforeId); !page.isEmpty(); page = page(search, beforeId)) {
                for (Entry entry : page) {
                    out.write(Csv.line(entry.at().toString(), entry.user(), entry.address(), entry.origin(), entry.operation(), entry.subject(),
                            entry.before(), entry.after(), entry.result()));
                }
                beforeId = page.get(page.size() - 1).id();
            }
        }
    }

    private List<Entry> page(AuditSearch search, long beforeId) {
        return audit.search(me.caller(), search.query(jmsLabels, beforeId, BATCH_SIZE));
    }
}
