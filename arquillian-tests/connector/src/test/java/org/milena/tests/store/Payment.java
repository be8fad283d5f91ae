package org.milena.tests.store;

/** The value of a record. */
public record Payment(String purchaseId, long cents) {
}
