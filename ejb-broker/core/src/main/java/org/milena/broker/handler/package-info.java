/**
 * Request handling: each API has one {@link org.milena.broker.handler.Api} descriptor, which is defined with its handler and states its versions,
 * routing, authorization, audit and throttling. The {@link org.milena.broker.handler.ApiRegistry} holds the descriptors, and the
 * {@link org.milena.broker.handler.RequestProcessor} applies them. Handlers translate between Kafka's messages and the broker's components; they must
 * not block, or depend on sockets and files.
 */
package org.milena.broker.handler;
