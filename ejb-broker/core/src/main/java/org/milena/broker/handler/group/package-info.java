/**
 * Handlers for consumer groups and committed offsets: one class for each API key, delegating to {@link org.milena.broker.group.GroupCoordinator}.
 * They reject unknown topics and partitions, and must not depend on the internals of a group.
 */
package org.milena.broker.handler.group;
