package org.milena.tests.store;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import java.util.ArrayList;
import java.util.List;

/** Has three lazy relations. JSON-B reads two through their getters, and one from its field. */
@Entity
public class Invoice {

    @Id
    public String id;
    @ManyToOne(fetch = FetchType.LAZY)
    public Buyer payer;
    @ManyToOne(fetch = FetchType.LAZY)
    private Buyer buyer;
    @ManyToMany
    private List<Buyer> readers = new ArrayList<>();

    public Buyer getBuyer() {
        return buyer;
    }

    public List<Buyer> getReaders() {
        return readers;
    }

    /** EclipseLink sees only what the entity's own methods assign. */
    void relate(String relation, Buyer target) {
        switch (relation) {
            case "payer" -> payer = target;
            case "buyer" -> buyer = target;
            default -> readers.add(target);
        }
    }
}
