package org.milena.web.rest.view;

import java.util.Optional;
import org.milena.broker.api.security.QuotaOperations.ThrottledClient;

/** See {@link ThrottledClient}. */
public record ThrottledClientView(int broker, Optional<String> user, Optional<String> clientId, Optional<String> ip, String quota, double limit,
                                  double rate, int throttleTimeMs) {

    public static ThrottledClientView of(ThrottledClient client) {
        return new ThrottledClientView(client.broker(), Optional.ofNullable(client.user()), Optional.ofNullable(client.clientId()),
                Optional.ofNullable(client.ip()), client.type().key(), client.limit(), client.rate(), client.throttleTimeMs());
    }
}
