/**
 * Where a consumer's records come from. A {@link org.milena.jms.source.ShareReceiver} acquires them in a share group, for queues and named
 * subscriptions. {@link org.milena.jms.source.Tails} reads topics from their ends into memory, for plain subscribers and temporary
 * destinations.
 */
package org.milena.jms.source;
