package org.milena.web.connect.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.web.connect.ConnectTexts;
import org.milena.web.connect.Connector;
import org.milena.web.connect.Connectors;
import org.milena.web.connect.Connectors.Command;
import org.milena.web.connect.State;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.omnifaces.util.Faces;

/** One connector: its tasks, failures, topics and config, and the buttons that control and delete it. */
@Named
@RequestScoped
public class ConnectorPage {

    private static final int MAX_TOPICS = 200;
    private static final Set<Command> CONTROLS = EnumSet.range(Command.PAUSE, Command.RESTART_FAILED);

    @Inject
    private Connectors connectors;
    @Inject
    private Notices notices;

    private Connector connector;
    private List<String> topics;
    private String confirmation = "";

    public void load() {
        connector = connectors.describe(ConnectorParameter.name());
    }

    /** The buttons are in live parts of the page, which cannot hold Faces components, so they submit one empty form. */
    public void control() {
        if (!Faces.isPostback() || connector == null) {
            return;
        }
        String task = Faces.getRequestParameter("control:task");
        String pressed = Faces.getRequestParameter("control:command");
        String page = CurrentUrl.of("connector", "name", connector.name());
        if (task != null && task.matches("\\d{1,9}")) {
            connectors.restartTask(connector.name(), Integer.parseInt(task));
            notices.addAndRedirect(ConnectTexts.of("done.task", task), page);
            return;
        }
        CONTROLS.stream().filter(command -> command.name().equals(pressed)).findFirst().ifPresent(command -> {
            connectors.run(command, connector.name());
            notices.addAndRedirect(ConnectTexts.of("done." + command, connector.name()), page);
        });
    }

    public void delete() {
        String name = ConnectorParameter.name();
        if (!confirmation.strip().equals(name.strip())) {
            throw new InputException(ConnectTexts.of("delete.unconfirmed"));
        }
        connectors.run(Command.DELETE, name);
        notices.addAndRedirect(ConnectTexts.of("done.DELETE", name), CurrentUrl.of("connectors"));
    }

    /** Null if it could not be loaded. */
    public Connector getConnector() {
        return connector;
    }

    /** The commands that change something in the connector's state. */
    public List<Command> getCommands() {
        return CONTROLS.stream().filter(command -> switch (command) {
            case PAUSE -> connector.state() != State.PAUSED && connector.state() != State.STOPPED;
            case RESUME -> connector.state() == State.PAUSED || connector.state() == State.STOPPED;
            case RESTART_FAILED -> connector.overallState() == State.FAILED;
            default -> connector.state() != State.STOPPED;
        }).toList();
    }

    public List<String> getTopics() {
        return topics().subList(0, topics().size() - getMoreTopics());
    }

    /** How many topics the page leaves out. */
    public int getMoreTopics() {
        return Math.max(0, topics().size() - MAX_TOPICS);
    }

    private List<String> topics() {
        if (topics == null) {
            topics = Stream.concat(connector.subscribedTopics().stream(), connectors.activeTopics(connector.name()).stream()).distinct().sorted()
                    .toList();
        }
        return topics;
    }

    public List<Map.Entry<String, String>> getConfig() {
        return List.copyOf(connector.config().entrySet());
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(String confirmation) {
        this.confirmation = confirmation;
    }
}
