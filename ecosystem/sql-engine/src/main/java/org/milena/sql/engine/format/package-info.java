/**
 * Converts between the keys and values of Kafka records and Flink's rows. It derives column types from Avro, Protobuf and JSON schemas or from
 * sample records, and generates the schemas of result topics. It contacts the schema registry, but never a broker.
 */
package org.milena.sql.engine.format;
