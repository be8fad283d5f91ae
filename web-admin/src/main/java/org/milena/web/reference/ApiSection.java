package org.milena.web.reference;

import java.util.List;

/** A section of the REST API reference: the operations that share the OpenAPI tag {@code name}. */
public record ApiSection(String name, List<Operation> operations) {
}
