package org.milena.broker.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Threads as a server has them beside the broker: one waits in a selector, one in a pool's queue, one in a scheduler's. Each has a little to
 * do all the time, so that it comes by the compiled code that the broker's load makes, until {@link #rest()}; then they only wait.
 */
public final class Bystanders implements AutoCloseable {

    private final Pipe pipe;
    private final Selector selector;
    private final Thread selecting;
    private final ExecutorService pool = Executors.newFixedThreadPool(1);
    private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(1);
    private final ScheduledFuture<?> nudging;

    public Bystanders() throws IOException {
        pipe = Pipe.open();
        selector = Selector.open();
        pipe.source().configureBlocking(false);
        pipe.source().register(selector, SelectionKey.OP_READ);
        selecting = new Thread(this::select, "bystander");
        selecting.start();
        nudging = scheduler.scheduleWithFixedDelay(this::nudge, 1, 1, TimeUnit.MILLISECONDS);
    }

    private void nudge() {
        try {
            pipe.sink().write(ByteBuffer.allocate(1));
            pool.execute(() -> { });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void select() {
        ByteBuffer bytes = ByteBuffer.allocate(64);
        try {
            while (selector.isOpen()) {
                selector.select();
                selector.selectedKeys().clear();
                pipe.source().read(bytes.clear());
            }
        } catch (ClosedSelectorException e) {
            // closed between two looks at it
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** From now on nobody has anything to do. */
    public void rest() {
        nudging.cancel(false);
    }

    @Override
    public void close() throws Exception {
        selector.close();
        selecting.join();
        pool.shutdownNow();
        scheduler.shutdownNow();
        pipe.sink().close();
        pipe.source().close();
    }
}
