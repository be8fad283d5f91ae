package org.milena.benchmarks.method;

import java.util.function.Supplier;

/**
 * One of the two things that a workload compares.
 *
 * @param processes whose CPU time and JIT compilers count
 */
public record Side(String name, Supplier<Processes> processes, Turn turn) {

    /** Prepares, runs and checks the workload once. */
    @FunctionalInterface
    public interface Turn {

        void run(Meter meter) throws Exception;
    }
}
