package org.milena.web.queues;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.QueueOverviews.Order;

/** The columns by which queues can be sorted. The broker sorts by the first three. The others are known only once every queue is counted. */
public enum QueueOrder {
    NAME("name", Order.NAME, null),
    TOTAL("total", Order.MESSAGES, null),
    CONSUMERS("consumers", Order.CONSUMERS, null),
    READY("ready", Order.NAME, row -> row.queue().messages().ready()),
    IN_FLIGHT("in-flight", Order.NAME, row -> row.queue().messages().inFlight()),
    WAITING("waiting", Order.NAME, row -> row.queue().messages().waiting()),
    DEAD("dead", Order.NAME, row -> row.letters().isKnown() ? row.letters().open() : -1);

    /** By the value of the parameter {@code sort}. */
    public static final Map<String, QueueOrder> BY_COLUMN =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(order -> order.column, order -> order));

    private final String column;
    private final Order brokerOrder;
    private final ToLongFunction<QueueRow> figure;

    QueueOrder(String column, Order brokerOrder, ToLongFunction<QueueRow> figure) {
        this.column = column;
        this.brokerOrder = brokerOrder;
        this.figure = figure;
    }

    Order brokerOrder() {
        return brokerOrder;
    }

    boolean needsAllQueues() {
        return figure != null;
    }

    /** Only for an order that {@linkplain #needsAllQueues needs all queues}. An unknown figure is less than 0. */
    Comparator<QueueRow> comparator(boolean descending) {
        Comparator<QueueRow> ascending = Comparator.comparingLong(figure);
        return descending ? ascending.reversed() : ascending;
    }
}
