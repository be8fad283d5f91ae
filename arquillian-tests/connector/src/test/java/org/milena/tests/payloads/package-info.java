/** An application with its own Jackson, JSON-B and Kafka serializer, and the test that deploys it. */
package org.milena.tests.payloads;
