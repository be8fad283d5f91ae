/**
 * SASL mechanisms, which turn a client's tokens into a {@link org.milena.broker.authentication.Login}. They know nothing of connections or of Kafka's
 * requests, which the {@code network} package handles. Slow work, such as hashing a password, runs on a pool and never on the calling event loop.
 */
package org.milena.broker.authentication;
