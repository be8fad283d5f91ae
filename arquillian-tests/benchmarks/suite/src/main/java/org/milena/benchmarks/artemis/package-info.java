/** Workloads of enterprise beans, on Milena and on ActiveMQ Artemis. The module xa-web has the beans, which also check each turn's rows. */
package org.milena.benchmarks.artemis;
