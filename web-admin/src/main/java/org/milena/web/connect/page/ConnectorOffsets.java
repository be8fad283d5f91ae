package org.milena.web.connect.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import org.milena.web.connect.ConnectTexts;
import org.milena.web.connect.Connector;
import org.milena.web.connect.Connectors;
import org.milena.web.connect.Connectors.Command;
import org.milena.web.connect.Offset;
import org.milena.web.connect.State;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Notices;
import org.omnifaces.util.Faces;

/** A connector's offsets. Connect allows changes only while the connector is stopped. */
@Named
@RequestScoped
public class ConnectorOffsets {

    @Inject
    private Connectors connectors;
    @Inject
    private ListParameters asked;
    @Inject
    private Notices notices;

    private Connector connector;
    private List<Offset> offsets = List.of();
    private boolean stopping;

    /** Also runs the pressed button, since which buttons exist depends on the state that is loaded here. */
    public void load() {
        String name = ConnectorParameter.name();
        connector = connectors.describe(name);
        offsets = connectors.offsets(name);
        stopping = Faces.getRequestParameter("stopping") != null;
        String page = CurrentUrl.of("connector-offsets", "name", name);
        Map<String, String> form = Faces.getRequestParameterMap();
        switch (Faces.isPostback() ? form.getOrDefault("offsets:action", "") : "") {
            case "stop" -> {
                connectors.run(Command.STOP, name);
                Faces.redirect(CurrentUrl.of("connector-offsets", "name", name, "stopping", "true"));
            }
            case "save" -> {
                List<Offset> changes = OffsetEdits.read(form, connector.isSink());
                connectors.alterOffsets(name, changes);
                notices.addAndRedirect(ConnectTexts.of("done.offsets", changes.size()), page);
            }
            case "reset" -> {
                connectors.run(Command.RESET_OFFSETS, name);
                notices.addAndRedirect(ConnectTexts.of("done.RESET_OFFSETS", name), page);
            }
            default -> {
                // Only shows the page.
            }
        }
    }

    /** Null if it could not be loaded. */
    public Connector getConnector() {
        return connector;
    }

    /** The status follows a stop request with a delay, while Connect accepts changes as soon as the request has succeeded. */
    public boolean isStopped() {
        return stopping || connector.state() == State.STOPPED;
    }

    public List<Offset> getRows() {
        return offsets.stream().skip(asked.getFrom()).limit(asked.getSize()).toList();
    }

    public int getTotal() {
        return offsets.size();
    }

    /** What the user typed into a row if saving failed, or else the row's offset. */
    public String typed(int row, Offset offset) {
        Map<String, String> form = Faces.getRequestParameterMap();
        return offset.partitionJson().equals(form.get("partition:" + row)) ? form.get("offset:" + row) : offset.text(connector.isSink());
    }
}
