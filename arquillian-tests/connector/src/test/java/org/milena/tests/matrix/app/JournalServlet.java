package org.milena.tests.matrix.app;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** The sender: writes the id in its query, and responds with "committed" or the exception. */
@WebServlet("/write")
public class JournalServlet extends HttpServlet {

    public static final String COMMITTED = "committed";

    @Inject
    private Journal journal;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain");
        try {
            journal.write(request.getQueryString());
            response.getWriter().print(COMMITTED);
        } catch (Exception e) {
            e.printStackTrace(response.getWriter());
        }
    }
}
