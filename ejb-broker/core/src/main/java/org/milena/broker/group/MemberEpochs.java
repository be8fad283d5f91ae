package org.milena.broker.group;

import java.util.function.BooleanSupplier;

/** The rule by which consumer, share and Streams groups check the member epoch of a heartbeat. */
public final class MemberEpochs {

    private MemberEpochs() {
    }

    /**
     * Returns whether the member must rejoin. Its previous epoch is accepted, because the response with the current one may have been lost. That does
     * not apply to a static member that has left, whose current epoch is negative.
     *
     * @param ownsOnlyItsAssignment whether the member reports no partition or task that the coordinator may have given to another member
     */
    public static boolean isFenced(int sent, int current, int previous, BooleanSupplier ownsOnlyItsAssignment) {
        if (sent == current) {
            return false;
        }
        boolean missedResponse = sent == previous && sent < current;
        return !missedResponse || !ownsOnlyItsAssignment.getAsBoolean();
    }
}
