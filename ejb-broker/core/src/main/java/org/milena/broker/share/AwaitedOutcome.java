package org.milena.broker.share;

/** A record that a member has accepted in a transaction which has probably not committed. The member wants no other record before it. */
public record AwaitedOutcome(long offset, long producerId) {
}
