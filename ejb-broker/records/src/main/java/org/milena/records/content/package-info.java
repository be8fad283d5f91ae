/**
 * Decodes keys, values and headers as text, JSON, Avro or hex, and encodes what a user has typed. Schemas come from a registry with Confluent's REST
 * API; topics and offsets are unknown here. Start reading at {@link org.milena.records.content.ContentReader}.
 */
package org.milena.records.content;
