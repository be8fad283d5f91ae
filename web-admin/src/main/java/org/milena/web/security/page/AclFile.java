package org.milena.web.security.page;

import jakarta.ejb.EJB;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Objects;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.Csv;
import org.milena.web.security.AllAcls;

/** All ACLs that the search {@code q} finds, as a CSV file. */
@WebServlet("/acls.csv")
public class AclFile extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @EJB
    private transient AclOperations acls;

    @Inject
    private transient CurrentUser me;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (!me.isAdministrator()) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        List<Acl> found = Await.result(AllAcls.matching(acls, me.caller(), Objects.requireNonNullElse(request.getParameter("q"), "").strip()));
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader("Content-Disposition", "attachment; filename=\"milena-acls.csv\"");
        response.setHeader("Cache-Control", "no-store");
        Writer out = response.getWriter();
        out.write(Csv.BOM + Csv.line("principal", "host", "permission", "operation", "resourceType", "patternType", "resourceName"));
        for (Acl acl : found) {
            out.write(Csv.line(acl.principal(), acl.host(), acl.permission().name(), acl.operation().name(), acl.resourceType().name(),
                    acl.patternType().name(), acl.resourceName()));
        }
    }
}
