package org.milena.tests.outage;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The row of one delivered record. */
@Entity
public class Payment {

    @Id
    private String id;
    private int deliveries;

    protected Payment() {
    }

    Payment(String id, int deliveries) {
        this.id = id;
        this.deliveries = deliveries;
    }
}
