package org.milena.tests.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The target of lazy relations. */
@Entity
public class Buyer {

    @Id
    private String id;

    public String getId() {
        return id;
    }

    public void setId(String id) {
        this.id = id;
    }
}
