package org.milena.broker.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerAdapter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The accepted sockets whose handlers have not been removed yet. A TLS handler releases its native engine when it is removed, and an engine that is
 * never released keeps the broker's class loader. So the event loops must run until this set is empty. Thread-safe.
 */
final class OpenSockets {

    private static final Logger LOG = System.getLogger(OpenSockets.class.getName());
    private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Set<Channel> channels = new HashSet<>();
    private boolean closed;

    /** Call it before any handler is added. Returns false after {@link #closeAll}; the caller then closes the channel. */
    boolean track(Channel channel) {
        synchronized (this) {
            if (closed) {
                return false;
            }
            channels.add(channel);
        }
        ChannelPipeline pipeline = channel.pipeline();
        pipeline.addFirst(new ChannelHandlerAdapter() { // Netty removes the first handler last
            @Override
            public void handlerRemoved(ChannelHandlerContext ctx) {
                forget(channel);
            }
        });
        channel.closeFuture().addListener(done -> {
            // Netty removes the handlers when a closed channel leaves its event loop. One that is closed between two loops has left already.
            while (!channel.isRegistered() && pipeline.last() != null) {
                pipeline.removeLast();
            }
        });
        return true;
    }

    private synchronized void forget(Channel channel) {
        channels.remove(channel);
        if (channels.isEmpty()) {
            notifyAll();
        }
    }

    /** Closes every socket and waits until its handlers are removed. Must not be called on an event loop. */
    void closeAll() {
        List<Channel> open;
        synchronized (this) {
            open = closed ? List.of() : List.copyOf(channels);
            closed = true;
        }
        if (!open.isEmpty()) {
            open.forEach(Channel::close);
            awaitRemoval();
        }
    }

    private synchronized void awaitRemoval() {
        long deadline = System.nanoTime() + CLOSE_TIMEOUT_NANOS;
        try {
            while (!channels.isEmpty() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!channels.isEmpty()) {
            LOG.log(Level.WARNING, "{0} connections did not close in time, probably because a disk stalls. Their memory may stay in use until the "
                    + "application server is restarted.", channels.size());
        }
    }
}
