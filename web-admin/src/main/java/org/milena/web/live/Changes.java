package org.milena.web.live;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.milena.broker.api.Monitoring;
import org.omnifaces.cdi.Push;
import org.omnifaces.cdi.PushContext;
import org.omnifaces.cdi.push.SocketEvent;
import org.omnifaces.cdi.push.SocketEvent.Closed;
import org.omnifaces.cdi.push.SocketEvent.Opened;

/**
 * Notifies open console pages over a WebSocket that they should refresh. While at least one page is open, a thread of this bean polls the broker's
 * change counter every 3 seconds. Pages are notified when the counter has changed, and otherwise about once a minute, because ages and memory usage
 * change all the time. All mutable state is guarded by this object's monitor.
 */
@ApplicationScoped
public class Changes {

    private static final String CHANNEL = "changes";
    private static final Logger LOG = System.getLogger(Changes.class.getName());
    private static final long PERIOD_SECONDS = 3;
    private static final int MOST_QUIET_PERIODS = 20;

    @Inject
    @Push(channel = CHANNEL)
    private PushContext pages;

    @EJB
    private Monitoring monitoring;

    /** For an executor of our own: a task in one of the application server's pools would outlive the application. */
    @Resource
    private ManagedThreadFactory threads;

    private int open;
    private ScheduledExecutorService ticking;
    private long told;
    private int periodsSinceTold;
    private int periodsSinceChange;

    synchronized void opened(@Observes @Opened SocketEvent event) {
        if (!event.getChannel().equals(CHANNEL)) {
            return;
        }
        if (periodsSinceChange <= 1) {
            // Forces a notification at the next poll: this page may have been rendered before the change that the others were just notified of.
            periodsSinceTold = MOST_QUIET_PERIODS;
        }
        if (++open == 1) {
            ticking = Executors.newSingleThreadScheduledExecutor(threads);
            ticking.scheduleWithFixedDelay(this::look, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Must not throw, because an exception would cancel the periodic task. */
    private void look() {
        try {
            if (isNews(monitoring.changes())) {
                pages.send("changed");
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Failed to notify open console pages of a change. They will be updated with the next change", e);
        }
    }

    /** Records the result of one poll, and returns whether the pages should be notified. */
    private synchronized boolean isNews(long changeCount) {
        periodsSinceChange = changeCount == told ? periodsSinceChange + 1 : 0;
        periodsSinceTold = changeCount == told ? periodsSinceTold + 1 : MOST_QUIET_PERIODS + 1;
        told = changeCount;
        boolean refresh = periodsSinceTold > MOST_QUIET_PERIODS;
        if (refresh) {
            periodsSinceTold = 0;
        }
        return refresh;
    }

    synchronized void closed(@Observes @Closed SocketEvent event) {
        if (event.getChannel().equals(CHANNEL) && --open == 0) {
            stop();
        }
    }

    @PreDestroy
    synchronized void stop() {
        if (ticking != null) {
            ticking.shutdown();
            ticking = null;
        }
    }
}
