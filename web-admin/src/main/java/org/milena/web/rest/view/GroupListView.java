package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import org.milena.broker.api.operation.MissingBroker;

/** Like {@link Listed}, with the brokers whose groups are missing. */
public record GroupListView(List<GroupSummary> items, int total, Optional<String> next, List<MissingBrokerView> missing) {

    public static GroupListView of(Listed<GroupSummary> page, List<MissingBroker> missing) {
        return new GroupListView(page.items(), page.total(), page.next(), MissingBrokerView.of(missing));
    }
}
