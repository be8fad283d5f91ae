package org.milena.jms;

import java.util.List;
import org.milena.client.ClientConfig;
import org.milena.client.Endpoint;
import org.milena.client.security.SecurityConfig;

/**
 * What makes connections share a client.
 *
 * @param resourceManager    null for a name that is new for each client
 * @param ignoresCredentials whether a user was named although the client does not log in
 */
record ClientSettings(List<Endpoint> bootstrap, SecurityConfig security, ClientConfig config, String resourceManager, int transactionTimeoutMs,
                      boolean ignoresCredentials) {
}
