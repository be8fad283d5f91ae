/**
 * Outgoing HTTP for all of Milena. {@link org.milena.common.http.HttpSender} states the rules for trust, limits, redirects and proxies. Callers
 * add their own protocol, failover and retries.
 */
package org.milena.common.http;
