/**
 * Connect's REST API on the application server's JAX-RS runtime. The resource classes are Kafka's own. They outlive a worker: each request
 * reaches the one that is running, or gets status 503 with the reason why none is.
 */
package org.milena.connect.rest;
