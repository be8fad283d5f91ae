/**
 * The requests between brokers and their controller: encoding, retries, ordering and the forwarding of admin requests.
 * Requests can be lost, late or duplicated. What the controller does with them is decided elsewhere.
 */
package org.milena.broker.controller.channel;
