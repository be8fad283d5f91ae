/**
 * The server-side partition assignors of the consumer protocol. They are pure functions of the members' subscriptions and the topics, and must not
 * depend on the group's state or its log.
 */
package org.milena.broker.group.assignor;
