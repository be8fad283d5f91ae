/**
 * The operations that the optional services, Kafka Connect and streaming SQL, call on the broker. They take and return maps of JDK types, because a
 * service shares no classes with the broker and may run on another server. The logins that they hand out are verified in {@code access}, and their
 * rights are decided in {@code authorizer}.
 */
package org.milena.broker.service;
