/**
 * The classic group protocol, in which the members compute the assignment themselves: JoinGroup, SyncGroup, Heartbeat and LeaveGroup. This package
 * must not depend on committed offsets or on the consumer protocol.
 */
package org.milena.broker.group.classic;
