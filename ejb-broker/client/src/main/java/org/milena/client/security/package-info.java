/**
 * The client's side of TLS and SASL, configured with Kafka's client keys. It loads no class that a config names, and changes no security provider,
 * JAAS configuration or system property. It knows neither Kafka's requests nor the rest of the client, which carries its bytes to the broker.
 */
package org.milena.client.security;
