package org.milena.web.rest.view;

import java.util.List;

/**
 * A request to balance partitions across the brokers.
 *
 * @param leaving the brokers to move all replicas off; null for none
 */
public record BalanceInput(List<Integer> leaving) {

    public BalanceInput {
        leaving = leaving == null ? List.of() : leaving;
    }
}
