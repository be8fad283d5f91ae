package org.milena.tests.provider;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Responds with the provider and the client id of a factory that its application defines. */
@WebServlet("/factory")
@JMSConnectionFactoryDefinition(name = "java:app/jms/factory", clientId = "defined", properties = "connectors=in-vm")
public class DefinedFactoryServlet extends HttpServlet {

    private static final long serialVersionUID = 1;

    @Resource(lookup = "java:app/jms/factory")
    private transient ConnectionFactory factory;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try (JMSContext context = factory.createContext()) {
            response.getWriter().print(context.getMetaData().getJMSProviderName() + " " + context.getClientID());
        } catch (JMSException e) {
            throw new IOException(e);
        }
    }
}
