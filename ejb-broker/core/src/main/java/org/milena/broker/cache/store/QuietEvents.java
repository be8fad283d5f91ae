package org.milena.broker.cache.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.infinispan.util.logging.events.EventLog;
import org.infinispan.util.logging.events.EventLogCategory;
import org.infinispan.util.logging.events.EventLogLevel;
import org.infinispan.util.logging.events.EventLogger;

/**
 * Logs Infinispan's events at level DEBUG. It would write a dozen lines for each cache and each member that comes or goes, under categories that the
 * server's own Infinispan uses too, and none of them asks anything of an operator.
 */
final class QuietEvents implements EventLogger {

    private static final Logger LOG = System.getLogger(QuietEvents.class.getName());

    @Override
    public void log(EventLogLevel level, EventLogCategory category, String message) {
        LOG.log(Level.DEBUG, message);
    }

    @Override
    public List<EventLog> getEvents(Instant start, int count, Optional<EventLogCategory> category, Optional<EventLogLevel> level) {
        return List.of();
    }

    @Override
    public CompletionStage<Void> addListenerAsync(Object listener) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> removeListenerAsync(Object listener) {
        return CompletableFuture.completedFuture(null);
    }
}
