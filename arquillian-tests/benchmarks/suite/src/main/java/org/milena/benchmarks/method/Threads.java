package org.milena.benchmarks.method;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Runs the parts of a load side by side. */
public final class Threads {

    private Threads() {
    }

    /** Runs each part on a thread of its own, and returns their counts. */
    public static List<Long> run(int parts, IntFunction<Callable<Long>> part) throws ExecutionException, InterruptedException {
        List<FutureTask<Long>> tasks = IntStream.range(0, parts).mapToObj(part).map(FutureTask::new).toList();
        tasks.forEach(task -> new Thread(task, "load").start());
        List<Long> counts = new ArrayList<>();
        for (FutureTask<Long> task : tasks) {
            counts.add(task.get());
        }
        return counts;
    }

    public static long sum(List<Long> counts) {
        return counts.stream().mapToLong(Long::longValue).sum();
    }
}
