package org.milena.tests.matrix.prices;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Has no version, so that concurrent transactions all commit. */
@Entity
public class Price {

    @Id
    private String id;
    private String amount;

    public void setAmount(String amount) {
        this.amount = amount;
    }
}
