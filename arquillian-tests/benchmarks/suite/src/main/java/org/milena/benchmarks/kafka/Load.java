package org.milena.benchmarks.kafka;

import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.server.Cluster;

/** A turn on either cluster. */
@FunctionalInterface
interface Load {

    void run(Cluster cluster, Meter meter) throws Exception;
}
