package org.milena.broker.handler.audit;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The sender of an audited request.
 *
 * @param listener the listener, or what a request from inside the server came through
 * @param clientId null for a request from inside the server
 */
public record Requester(KafkaPrincipal principal, InetAddress address, String listener, String clientId) {
}
