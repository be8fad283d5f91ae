/**
 * Broker-side schema validation of produce requests. It runs before a batch is admitted to a transaction or appended, and knows the registry only as
 * a {@link org.milena.broker.api.registry.SchemaValidator}. Ids are checked on the event loop from memory; payloads, and the wait for an unknown
 * id, are handled on other threads.
 */
package org.milena.broker.handler.produce.schema;
