/**
 * Confluent's REST API for the registry: its routes, JSON bodies and error responses. It knows no HTTP server; the web application authenticates
 * a request and passes it to {@link org.milena.registry.rest.RegistryApi}. It is lenient where real clients deviate from the documentation.
 */
package org.milena.registry.rest;
