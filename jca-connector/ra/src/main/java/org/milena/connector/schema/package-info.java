/**
 * Reads and writes Avro and Protobuf in the wire format of Confluent's serializers, with schemas from a registry. The application brings the Avro or
 * Protobuf library that its generated classes need, so both are called by reflection and the connector contains neither.
 */
package org.milena.connector.schema;
