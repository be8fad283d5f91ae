package org.milena.web.reference;

import java.util.List;

/** The operations that share an OpenAPI tag. */
public record Subject(String name, List<Operation> operations) {
}
