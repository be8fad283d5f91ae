package org.milena.web.login;

import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Serves the context root: the login page for anonymous requests, and a redirect to the overview for logged-in users. */
@WebServlet("")
public class FrontServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
        if (request.getRemoteUser() == null) {
            request.getRequestDispatcher("/login").forward(request, response);
        } else {
            response.sendRedirect(request.getContextPath() + "/overview");
        }
    }
}
