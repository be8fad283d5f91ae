package org.milena.web.groups;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.connect.Connector;
import org.milena.web.connect.Connectors;
import org.milena.web.page.InputException;
import org.milena.web.page.InternalNames;
import org.milena.web.page.Texts;

/** What resetting or deleting a consumer group would damage. A sink connector can choose any group id, so Connect is asked if it is deployed. */
@Named
@RequestScoped
public class GroupWarning {

    @Inject
    private Connectors connectors;

    private String text;

    /** Returns "" if the group is an ordinary one. */
    public String of(String group) {
        if (text == null) {
            text = sinkOf(group).map(sink -> Texts.of("Internal", "group.sink", sink)).orElseGet(() -> InternalNames.groupWarning(group));
        }
        return text;
    }

    private Optional<String> sinkOf(String group) {
        if (NameOwner.ofGroup(group).isInternal() || !connectors.isDeployed()) {
            return Optional.empty();
        }
        try {
            return connectors.list().stream().filter(connector -> connector.group().equals(group)).map(Connector::name).findFirst();
        } catch (OperationException | InputException deniedOrUnavailable) {
            return Optional.empty(); // the group's id still reveals most sinks
        }
    }
}
