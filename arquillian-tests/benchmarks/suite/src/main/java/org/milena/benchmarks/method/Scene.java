package org.milena.benchmarks.method;

import java.nio.file.Path;
import java.util.List;

/** Servers that several workloads share. Nothing runs before {@link #start}, and {@link #close} also ends a start that has failed. */
public interface Scene extends AutoCloseable {

    /** Also that of its table in the manual. */
    String name();

    /** If the first one is a load, it is also measured in the servers' first minute. */
    List<Workload> workloads();

    /**
     * @param directory is empty, and belongs to the scene
     * @return the name and version of the other product; empty if Milena is compared with itself
     */
    String start(Path directory) throws Exception;
}
