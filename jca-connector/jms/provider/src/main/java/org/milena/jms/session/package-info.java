/**
 * Connections, sessions, producers and consumers of both APIs. They do no I/O of their own: all connections of one principal share a
 * {@link org.milena.jms.session.JmsClient}, so they are cheap to create.
 */
package org.milena.jms.session;
