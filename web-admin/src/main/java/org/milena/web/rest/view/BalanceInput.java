package org.milena.web.rest.view;

import java.util.List;

/**
 * A request to balance partitions across the brokers.
 *
 * @param leaving the ids of the brokers that should end up without any replicas; null for none
 */
public record BalanceInput(List<Integer> leaving) {

    public BalanceInput {
        leaving = leaving == null ? List.of() : leaving;
    }
}
