package org.milena.test;

/** A JSON payload. */
public record Order(String id, int quantity) {
}
