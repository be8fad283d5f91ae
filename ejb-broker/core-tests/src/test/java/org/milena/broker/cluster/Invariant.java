package org.milena.broker.cluster;

import java.util.function.Supplier;

/** The invariants that the simulation checks, numbered as under "What must hold" in {@code docs/internals/protocol-rules.md}. */
enum Invariant {
    DURABILITY(1), MONOTONIC_OFFSETS(2), ISOLATION(3), IDEMPOTENCE(4), ATOMICITY(5), ONE_LEADER(6), ONE_OWNER(7), PROGRESS(12), QUEUE(14), XA(15),
    NOT_EARLY(16), KEY_ORDER(17), SELECTION(18), BROWSING(19), BUCKET(20), PREPARED_RECORDS(21), PRIORITY(22), RECOVERY_POINT(23);

    private final int number;

    Invariant(int number) {
        this.number = number;
    }

    void check(boolean holds, Supplier<String> violation) {
        if (!holds) {
            throw new AssertionError("Invariant " + number + " is broken: " + violation.get());
        }
    }
}
