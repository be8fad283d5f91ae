package org.milena.connect.logging;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.connect.runtime.rest.entities.LoggerLevel;
import org.milena.service.logging.ServerLogger;

/** The loggers of this deployment and their levels. A logger takes the level of the longest namespace that has one. Thread-safe. */
public final class LogLevels {
    /** Log4j's levels, which Connect's API uses, from the most verbose. */
    public static final List<String> NAMES = ServerLogger.LEVELS;

    private static final String ROOT = "root";
    private static final Map<String, ServerLogger> LOGGERS = new ConcurrentHashMap<>();
    /** At INFO, Kafka's clients write some 2,000 lines per start, and the config dumps include passwords that a plugin does not mark as such. */
    private static final Map<String, LoggerLevel> LEVELS = new ConcurrentHashMap<>(Map.of(
        ROOT, new LoggerLevel("INFO", null),
        "org.apache.kafka", new LoggerLevel("WARN", null),
        "org.apache.kafka.connect.runtime.distributed.DistributedHerder", new LoggerLevel("INFO", null),
        "org.eclipse.jetty", new LoggerLevel("WARN", null)));

    private LogLevels() {
    }

    static ServerLogger logger(String name) {
        ServerLogger known = LOGGERS.get(name);
        return known != null ? known : create(name);
    }

    private static synchronized ServerLogger create(String name) {
        return LOGGERS.computeIfAbsent(name, created -> new ServerLogger(created, effective(created).level()));
    }

    /** Empty if there is no logger or namespace of this name. */
    public static Optional<LoggerLevel> of(String name) {
        return LOGGERS.containsKey(name) || LEVELS.containsKey(name) ? Optional.of(effective(name)) : Optional.empty();
    }

    public static SortedMap<String, LoggerLevel> all() {
        SortedMap<String, LoggerLevel> all = new TreeMap<>();
        Stream.concat(LOGGERS.keySet().stream(), LEVELS.keySet().stream()).forEach(name -> all.put(name, effective(name)));
        return all;
    }

    /**
     * Sets the level of a namespace and of everything in it, until the undeployment.
     *
     * @param level one of {@link #NAMES}; another changes nothing
     * @return the names that now have the level
     */
    public static synchronized List<String> set(String namespace, String level) {
        if (!NAMES.contains(level)) {
            return List.of();
        }
        LEVELS.keySet().removeIf(name -> !name.equals(ROOT) && contains(namespace, name));
        LEVELS.put(namespace, new LoggerLevel(level, System.currentTimeMillis()));
        LOGGERS.forEach((name, logger) -> logger.setLevel(effective(name).level()));
        return all().keySet().stream().filter(name -> contains(namespace, name)).toList();
    }

    private static boolean contains(String namespace, String name) {
        return namespace.equals(ROOT) || name.equals(namespace) || name.startsWith(namespace + ".");
    }

    private static LoggerLevel effective(String name) {
        for (String namespace = name; !namespace.isEmpty(); namespace = namespace.substring(0, Math.max(0, namespace.lastIndexOf('.')))) {
            LoggerLevel level = LEVELS.get(namespace);
            if (level != null) {
                return level;
            }
        }
        return LEVELS.get(ROOT);
    }
}
