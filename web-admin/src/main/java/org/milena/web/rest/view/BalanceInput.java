package org.milena.web.rest.view;

import java.util.List;

/**
 * Over which brokers partitions are to be spread.
 *
 * @param leaving brokers that are to hold nothing afterwards; null for none
 */
public record BalanceInput(List<Integer> leaving) {

    public BalanceInput {
        leaving = leaving == null ? List.of() : leaving;
    }
}
