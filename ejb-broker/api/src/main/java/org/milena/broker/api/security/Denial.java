package org.milena.broker.api.security;

import java.time.Instant;

/**
 * The denials of one access, aggregated.
 *
 * @param verdict  of the latest denial
 * @param enforced false if the requests were served, because ACLs were in shadow mode
 */
public record Denial(Access access, Verdict verdict, boolean enforced, long count, Instant first, Instant last) {
}
