package org.milena.benchmarks.method;

/** What a turn measures. */
public enum Metric {
    /** Records, messages or transactions per second. */
    RATE("rate", "/s", true),
    P50("p50", " ms", false),
    P99("p99", " ms", false),
    /** The highest latency of the turn. */
    MAX("longest", " ms", false),
    /** The servers' time for each unit of the rate. */
    CPU("CPU", " µs", false),
    /** How long an event takes, such as a failover. */
    TIME("time", " ms", false),
    /** Resident, of all the servers' JVMs. */
    MEMORY("memory", " MiB", false),
    /** The most that one of the servers' JVMs has had resident since its start. */
    PEAK_MEMORY("peak memory", " MiB", false),
    /** The reachable objects of one of the servers' JVMs, on average. */
    LIVE_HEAP("live heap", " MiB", false);

    private final String label;
    private final String unit;
    private final boolean isHigherBetter;

    Metric(String label, String unit, boolean isHigherBetter) {
        this.label = label;
        this.unit = unit;
        this.isHigherBetter = isHigherBetter;
    }

    public String label() {
        return label;
    }

    /** To follow a number. */
    public String unit() {
        return unit;
    }

    public boolean isWorse(double value, double other) {
        return isHigherBetter ? value < other : value > other;
    }
}
