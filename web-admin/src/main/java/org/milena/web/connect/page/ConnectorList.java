package org.milena.web.connect.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.connect.Connector;
import org.milena.web.connect.Connectors;
import org.milena.web.connect.State;
import org.milena.web.page.ListParameters;

/** The list of connectors, failed ones first. */
@Named
@RequestScoped
public class ConnectorList {

    @Inject
    private Connectors connectors;
    @Inject
    private ListParameters asked;

    private List<Connector> all = List.of();
    private List<Connector> found = List.of();
    private String unavailable;

    /** The reason why Connect is unavailable is part of the live content, so that an open page recovers with it. */
    public void load() {
        if (!connectors.isDeployed()) {
            return;
        }
        try {
            all = connectors.list();
        } catch (OperationException e) {
            if (e.error().endsWith("_AUTHORIZATION_FAILED")) {
                throw e;
            }
            unavailable = e.getMessage();
        }
        String search = asked.getSearch().toLowerCase(Locale.ROOT);
        found = all.stream().filter(each -> (each.name() + "\n" + each.pluginName()).toLowerCase(Locale.ROOT).contains(search))
                .sorted(order().thenComparing(Connector::name)).toList();
    }

    private Comparator<Connector> order() {
        Comparator<Connector> order = switch (asked.getColumn()) {
            case "name" -> Comparator.comparing(Connector::name);
            case "rate" -> Comparator.comparingDouble(each -> each.figures().recordsPerSecond());
            case "lag" -> Comparator.comparingLong(each -> each.figures().lag());
            default -> Comparator.comparing(each -> each.overallState() != State.FAILED && each.overallState() != State.BLOCKED);
        };
        return asked.isDescending() ? order.reversed() : order;
    }

    public boolean isDeployed() {
        return connectors.isDeployed();
    }

    /** Null while Connect responds. */
    public String getUnavailable() {
        return unavailable;
    }

    public List<Connector> getRows() {
        return found.stream().skip(asked.getFrom()).limit(asked.getSize()).toList();
    }

    public int getTotal() {
        return found.size();
    }

    /** Whether the page should poll, because the broker reports no change when a worker starts or a task is assigned. */
    public boolean isChanging() {
        return unavailable != null || all.stream().anyMatch(each -> each.state().isTransitional()
                || each.tasks().stream().anyMatch(task -> task.state().isTransitional()));
    }
}
