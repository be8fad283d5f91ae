/**
 * Committed offsets, including the pending offsets of open transactions, and their expiration. This package sees a group only as a
 * {@link org.milena.broker.group.Group}, and must not depend on the group's protocol.
 */
package org.milena.broker.group.offset;
