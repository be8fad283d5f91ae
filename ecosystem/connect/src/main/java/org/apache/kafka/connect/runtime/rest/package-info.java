/**
 * Adapts Connect's runtime to an application server where Kafka offers no extension point. The Servlet specification gives the classes of a WAR
 * precedence over those of its libraries, so a class here replaces Kafka's class of the same name.
 */
package org.apache.kafka.connect.runtime.rest;
