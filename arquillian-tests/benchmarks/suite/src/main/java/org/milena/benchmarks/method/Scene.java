package org.milena.benchmarks.method;

import java.nio.file.Path;
import java.util.List;

/** Servers that several workloads share. Nothing runs before {@link #start}, and {@link #close} also ends a start that has failed. */
public interface Scene extends AutoCloseable {

    /** Also that of its table in the manual. */
    String name();

    /** The first one is also measured in the servers' first minute. */
    List<Workload> workloads();

    /**
     * @param directory is empty, and belongs to the scene
     * @return the names and versions of the other products
     */
    String start(Path directory) throws Exception;
}
