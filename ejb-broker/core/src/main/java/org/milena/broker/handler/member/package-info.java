/**
 * Inter-broker authentication: how brokers prove to each other that they belong to the cluster, which permits them to send broker-only requests. This
 * package uses the cluster secret and must not depend on sockets. Start with {@link org.milena.broker.handler.member.BrokerAuthenticator}.
 */
package org.milena.broker.handler.member;
