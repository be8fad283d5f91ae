package org.milena.tests.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Both a row and the value of a record. */
@Entity
public class Purchase {

    @Id
    private String id;
    private int payments;

    public String getId() {
        return id;
    }

    public void setId(String id) {
        this.id = id;
    }

    public int getPayments() {
        return payments;
    }

    public void setPayments(int payments) {
        this.payments = payments;
    }
}
