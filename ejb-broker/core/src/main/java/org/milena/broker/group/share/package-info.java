/**
 * The membership of share groups (KIP-932) within one shard of the group coordinator, and the administration of their offsets. The classes are
 * deterministic state machines that only {@code replay} changes. The delivery state of each partition is in the {@code state} package, and the
 * record locks are at the partition's leader.
 */
package org.milena.broker.group.share;
