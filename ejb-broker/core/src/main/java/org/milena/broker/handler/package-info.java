/**
 * Serves requests: each API has one {@link org.milena.broker.handler.Api} descriptor, which stands beside its handler and states its versions,
 * routing, authorization, audit and throttling. The {@link org.milena.broker.handler.ApiRegistry} holds the descriptors, and the {@link
 * org.milena.broker.handler.RequestProcessor} applies them. Handlers translate between Kafka's messages and the part of the broker that does the
 * work; they must not block, nor know sockets and files.
 */
package org.milena.broker.handler;
