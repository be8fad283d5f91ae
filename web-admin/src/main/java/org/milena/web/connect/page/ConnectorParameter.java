package org.milena.web.connect.page;

import org.milena.web.connect.ConnectTexts;
import org.milena.web.page.InputException;
import org.omnifaces.util.Faces;

/** Reads the connector's name from the URL of its pages. */
final class ConnectorParameter {

    private ConnectorParameter() {
    }

    static String name() {
        String name = Faces.getRequestParameter("name");
        if (name == null || name.isBlank()) {
            throw new InputException(ConnectTexts.of("name.parameter"));
        }
        return name;
    }
}
