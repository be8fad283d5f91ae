package org.milena.tests.matrix.prices;

import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.sql.SQLException;
import javax.naming.NamingException;

/** Changes one price. */
@WebServlet("/change")
public class PriceServlet extends HttpServlet {

    @Inject
    private Prices prices;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            prices.change(Prices.Way.valueOf(request.getParameter("way")), request.getParameter("id"), request.getParameter("amount"));
        } catch (SQLException | NamingException e) {
            throw new ServletException(e);
        }
    }
}
