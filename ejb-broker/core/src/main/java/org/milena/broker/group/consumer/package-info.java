/**
 * The consumer group protocol (KIP-848), in which the broker computes a target assignment and reconciles each member with it through heartbeats. It
 * includes the online migration of a group from the classic protocol and back. This package leaves the assignment algorithms to {@code assignor}, and
 * must not depend on how records are stored.
 */
package org.milena.broker.group.consumer;
