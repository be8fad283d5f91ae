package com.acme;

/** The JSON payload of the examples. */
public record Order(String id, int quantity) {
}
