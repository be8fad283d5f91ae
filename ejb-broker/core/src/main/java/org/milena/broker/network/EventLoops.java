package org.milena.broker.network;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.time.Timer;

/**
 * The broker's event loops, in two kinds. <em>Control</em> loops accept connections and serve everything that never
 * touches a disk: heartbeats, metadata, the coordinators' requests. Each log directory has <em>data</em> loops of its
 * own; where there is only one directory, a connection that produces or fetches moves there with its first such request, and
 * is then served without a queue or a second thread. With several, connections stay on control loops and the directories'
 * loops do the disk work. What is handed over to a directory has loops without a selector. A disk that stalls takes the data loops of its directory hostage and nothing else.
 */
public final class EventLoops implements AutoCloseable {

    private static final String CONTROL = "milena-control";

    private final List<Thread> made = Collections.synchronizedList(new ArrayList<>());
    private final ThreadFactory threads;
    private final EventLoopGroup control;
    private final List<DataLoops> data = new ArrayList<>();

    public EventLoops(ThreadFactory threads, int controlThreads) {
        NettyTraces.prevent();
        this.threads = threads;
        this.control = new MultiThreadIoEventLoopGroup(controlThreads, named(CONTROL), NioIoHandler.newFactory());
        NettyTraces.removeFromThisThread();
    }

    /**
     * Creates the data loops of one log directory.
     *
     * @param readers of them only read, so that fetches go on while writes stall; 0 where connections live with the directory
     */
    public synchronized DirectoryExecutor newDirectoryLoops(int threadsPerDirectory, int readers) {
        int directory = data.size();
        EventLoopGroup work = new MultiThreadIoEventLoopGroup(threadsPerDirectory, named("milena-work-" + directory), LocalIoHandler.newFactory());
        EventLoopGroup sockets = readers > 0 ? null
                : new MultiThreadIoEventLoopGroup(threadsPerDirectory, named("milena-data-" + directory), NioIoHandler.newFactory());
        EventLoopGroup fetchers = readers > 0 ? null
                : new MultiThreadIoEventLoopGroup(threadsPerDirectory, named("milena-fetch-" + directory), NioIoHandler.newFactory());
        DataLoops loops = new DataLoops(work, readers, sockets, fetchers);
        data.add(loops);
        NettyTraces.removeFromThisThread();
        return loops;
    }

    /** The control loops, for channels of this broker's own. */
    public EventLoopGroup control() {
        return control;
    }

    /** Each of them on its own, by a name for humans. */
    public Map<String, Executor> controlLoops() {
        Map<String, Executor> loops = new LinkedHashMap<>();
        control.forEach(loop -> loops.put("control loop " + loops.size(), loop));
        return loops;
    }

    /** The threads of the control loops that have started. */
    public List<Thread> controlThreads() {
        return List.copyOf(made).stream().filter(thread -> thread.getName().startsWith(CONTROL)).toList();
    }

    /** The threads of all directories' data loops that have started. */
    public List<Thread> dataThreads() {
        return List.copyOf(made).stream().filter(thread -> !thread.getName().startsWith(CONTROL)).toList();
    }

    /** The number of data loops of all directories. Those of consumers do not count, because producers cannot use their idle time. */
    public synchronized int dataLoopCount() {
        return (int) data.stream().flatMap(loops -> loops.groups().filter(group -> group != loops.fetchers)).flatMap(DataLoops::loops).count();
    }

    /** An executor that never blocks on a disk. */
    public Executor controlExecutor() {
        return control.next();
    }

    /** Runs actions on a control loop: they must not block. */
    public Timer timer() {
        return (delayMs, action) -> {
            var scheduled = control.next().schedule(action, delayMs, TimeUnit.MILLISECONDS);
            return () -> scheduled.cancel(false);
        };
    }

    private ThreadFactory named(String prefix) {
        return new ThreadFactory() {
            private int next;

            @Override
            public synchronized Thread newThread(Runnable task) {
                Thread thread = threads.newThread(task);
                thread.setName(prefix + "-" + next++);
                made.add(thread);
                return thread;
            }
        };
    }

    /** Stops every loop and waits until its thread is gone. */
    @Override
    public synchronized void close() {
        List<Future<?>> stopping = new ArrayList<>();
        stopping.add(control.shutdownGracefully(0, 5, TimeUnit.SECONDS));
        data.stream().flatMap(DataLoops::groups).forEach(group -> stopping.add(group.shutdownGracefully(0, 5, TimeUnit.SECONDS)));
        stopping.forEach(f -> f.awaitUninterruptibly(15, TimeUnit.SECONDS));
        made.forEach(EventLoops::join);
        NettyTraces.removeFromThisThread();
    }

    /** Netty tells that a loop has ended from the loop's own thread, which goes on for a moment. */
    private static void join(Thread thread) {
        if (thread == Thread.currentThread()) {
            return;
        }
        try {
            thread.join(TimeUnit.SECONDS.toMillis(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The data loops of one directory. Connections with sockets need loops with a selector; to wake one of those takes four system calls instead of two, so
     * what is handed over, and connections in this VM, have loops without.
     */
    static final class DataLoops implements DirectoryExecutor {

        private final EventLoopGroup work;
        private final EventLoop[] workers;
        private final int writers;
        /**
         * So many of the first writers run the short steps of transactions. They are few, so that a step often finds its loop awake, and the next
         * step is on the same loop.
         */
        private final int busy;
        private final AtomicInteger connections = new AtomicInteger();
        private final EventLoopGroup sockets;
        /** For the sockets that begin with a read, so that no producer waits while a consumer's records come from the disk. */
        private final EventLoopGroup fetchers;
        private final EventLoop[] all;

        private DataLoops(EventLoopGroup work, int readers, EventLoopGroup sockets, EventLoopGroup fetchers) {
            this.work = work;
            this.sockets = sockets;
            this.fetchers = fetchers;
            this.workers = loops(work).toArray(EventLoop[]::new);
            this.writers = workers.length - readers;
            this.busy = Math.max(1, Math.min(writers, Runtime.getRuntime().availableProcessors() / 2));
            this.all = groups().flatMap(DataLoops::loops).toArray(EventLoop[]::new);
        }

        private static Stream<EventLoop> loops(EventLoopGroup group) {
            return StreamSupport.stream(group.spliterator(), false).map(EventLoop.class::cast);
        }

        private Stream<EventLoopGroup> groups() {
            return Stream.of(work, sockets, fetchers).filter(Objects::nonNull);
        }

        /**
         * Where a connection is to live, if connections do here.
         *
         * @param reads its first request may wait for the disk, which the busy loops are spared if there are others
         */
        EventLoop nextFor(Channel channel, boolean reads) {
            if (!(channel instanceof FrameChannel)) {
                return (reads ? fetchers : sockets).next();
            }
            int number = connections.getAndIncrement();
            return workers[reads && busy < workers.length ? busy + Math.floorMod(number, workers.length - busy) : Math.floorMod(number, busy)];
        }

        @Override
        public boolean inContext() {
            for (EventLoop loop : all) {
                if (loop.inEventLoop()) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public Executor forPartition(TopicPartition partition) {
            return workers[(partition.hashCode() & 0x7fffffff) % writers];
        }

        @Override
        public Executor nearest(TopicPartition partition) {
            for (int i = 0; i < all.length; i++) {
                boolean onlyReads = i >= writers && i < workers.length;
                if (!onlyReads && all[i].inEventLoop()) {
                    return all[i];
                }
            }
            return workers[(partition.hashCode() & 0x7fffffff) % busy];
        }

        @Override
        public Executor forReads(TopicPartition partition) {
            int readers = workers.length - writers;
            return readers == 0 ? forPartition(partition) : workers[writers + (partition.hashCode() & 0x7fffffff) % readers];
        }
    }
}
