/** Workloads on Milena and on ActiveMQ Artemis: of Jakarta Messaging clients, and of the beans in the module xa-web, which check each turn's rows. */
package org.milena.benchmarks.artemis;
