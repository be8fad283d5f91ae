/**
 * Calls Kafka's serializers and deserializers by reflection, because an application may bundle any version of kafka-clients.
 * The adapter and {@code milena-test} share it. Applications do not use this package.
 */
package org.milena.connector.serde;
