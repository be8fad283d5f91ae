/**
 * Creates, describes and deletes topics, adds partitions, and raises replication factors. The topic list itself comes from {@code overview}.
 */
package org.milena.broker.operation.topic;
