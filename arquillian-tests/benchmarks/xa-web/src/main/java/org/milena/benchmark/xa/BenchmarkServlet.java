package org.milena.benchmark.xa;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.milena.benchmark.xa.Broker.Bean;

/** Runs one workload on one broker and answers with one line, or fails: the suite's scene xa has the workloads. One request at a time. */
@WebServlet("/run")
public class BenchmarkServlet extends HttpServlet {

    private static final int FILL = 400;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

    @Resource
    private ManagedThreadFactory threads;
    @EJB(beanName = "Milena")
    private Broker milena;
    @EJB(beanName = "Artemis")
    private Broker artemis;
    @EJB(beanName = "Methods")
    private Broker methods;
    @EJB(beanName = "Nothing")
    private Broker nothing;
    @EJB
    private Sender sender;
    @EJB
    private Rows rows;
    @EJB
    private Deliveries deliveries;
    @EJB
    private OrderedWork orderedWork;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws ServletException, IOException {
        try {
            Broker broker = broker(request.getParameter("broker"));
            String workload = request.getParameter("workload");
            rows.clear();
            String result = switch (workload) {
                case "send" -> send(broker, number(request, "threads"), number(request, "ms"));
                case "receive" -> receive(broker, Bean.SINGLE, number(request, "messages"));
                case "receive-batch" -> receive(broker, Bean.BATCH, number(request, "messages"));
                case "queue" -> receive(broker, Bean.QUEUE, number(request, "messages"));
                case "ordered", "ordered-rows" -> receiveInOrder(workload, broker, Math.max(1, number(request, "messages") / Keys.COUNT));
                default -> throw new ServletException("No workload " + workload);
            };
            response.setContentType("text/plain");
            response.getWriter().write(result);
        } catch (ServletException e) {
            throw e;
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }

    private Broker broker(String name) throws ServletException {
        return switch (name) {
            case "milena" -> milena;
            case "artemis" -> artemis;
            case "methods" -> methods;
            case "nothing" -> nothing;
            default -> throw new ServletException("No broker " + name);
        };
    }

    private static int number(HttpServletRequest request, String name) {
        return Integer.parseInt(request.getParameter(name));
    }

    private String send(Broker broker, int concurrency, int ms) throws Exception {
        AtomicLong ids = new AtomicLong();
        AtomicLong done = new AtomicLong();
        Run run = new Run();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        inThreads(concurrency, () -> {
            while (System.nanoTime() < end) {
                sender.sendAndInsert(broker, ids.incrementAndGet());
                done.incrementAndGet();
            }
        });
        String result = run.result(done.get());
        check(rows.count(), done.get());
        broker.clear();
        return result;
    }

    private String receive(Broker broker, Bean bean, int messages) throws Exception {
        broker.pause(bean);
        fill(broker, bean, messages);
        String result = drain(broker, bean, messages);
        check(rows.count(), messages);
        return result;
    }

    private String receiveInOrder(String workload, Broker broker, int messagesPerKey) throws Exception {
        broker.pause(Bean.ORDERED);
        List<Long> ids = Keys.ids(messagesPerKey);
        for (int from = 0; from < ids.size(); from += FILL) {
            broker.fill(Bean.ORDERED, ids.subList(from, Math.min(ids.size(), from + FILL)).stream().map(Message::of).toList());
        }
        boolean withRows = workload.equals("ordered-rows");
        orderedWork.reset(withRows);
        String result = drain(broker, Bean.ORDERED, ids.size());
        check(rows.count(), withRows ? ids.size() : 0);
        if (orderedWork.violation() != null) {
            throw new ServletException(broker.name() + ": " + orderedWork.violation());
        }
        return result;
    }

    private String drain(Broker broker, Bean bean, int messages) throws Exception {
        deliveries.reset();
        Run run = new Run();
        broker.resume(bean);
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (deliveries.messages() < messages) {
            if (System.nanoTime() > deadline) {
                throw new ServletException(broker.name() + " has delivered " + deliveries.messages() + " of " + messages);
            }
            TimeUnit.MILLISECONDS.sleep(20); // each look is a call of a bean
        }
        return run.result(deliveries.messages());
    }

    private void fill(Broker broker, Bean bean, int messages) throws Exception {
        AtomicLong next = new AtomicLong();
        inThreads(4, () -> {
            for (long from = next.getAndAdd(FILL); from < messages; from = next.getAndAdd(FILL)) {
                broker.fill(bean, LongStream.range(from, Math.min(messages, from + FILL)).mapToObj(Message::of).toList());
            }
        });
    }

    private static void check(long found, long expected) throws ServletException {
        if (found != expected) {
            throw new ServletException("Rows: " + found + ", messages: " + expected);
        }
    }

    private interface Work {
        void run() throws Exception;
    }

    private void inThreads(int concurrency, Work work) throws Exception {
        List<FutureTask<Void>> tasks = new ArrayList<>();
        for (int i = 0; i < concurrency; i++) {
            FutureTask<Void> task = new FutureTask<>(() -> {
                work.run();
                return null;
            });
            tasks.add(task);
            threads.newThread(task).start();
        }
        for (FutureTask<Void> task : tasks) {
            task.get();
        }
    }
}
