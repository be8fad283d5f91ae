package org.milena.sql.engine.comparison;

import java.util.Locale;

/** The kinds of statement, each in Flink's dialect and in PostgreSQL's. Negative ids belong to the records that close the windows. */
enum Question {
    FILTERING("", "SELECT id, UPPER(customer) AS customer, product, amount * 2 AS doubled FROM orders WHERE amount > 50 AND customer <> 'c3'", null),

    REKEYING("WITH ('key.columns' = 'customer', 'cleanup.policy' = 'delete', 'partitions' = '2')",
            "SELECT customer, id, CASE WHEN amount < 100 THEN 'small' ELSE 'large' END AS kind FROM orders WHERE product IS NOT NULL", null),

    AGGREGATE("", "SELECT product, COUNT(*) AS orders, COUNT(DISTINCT customer) AS customers, SUM(amount) AS revenue, MAX(amount) AS largest "
            + "FROM orders GROUP BY product", null),

    TABLE_AGGREGATE("", "SELECT region, COUNT(*) AS customers FROM customers GROUP BY region HAVING COUNT(*) <> 2", null),

    TUMBLING_WINDOW("", """
            SELECT window_start, customer, COUNT(*) AS orders, SUM(amount) AS revenue
            FROM TUMBLE(TABLE orders, DESCRIPTOR(_timestamp), INTERVAL '1' MINUTE)
            GROUP BY window_start, window_end, customer HAVING MIN(id) >= 0""", """
            SELECT date_trunc('minute', _timestamp), customer, COUNT(*), SUM(amount) FROM orders WHERE id >= 0 GROUP BY 1, 2"""),

    HOPPING_WINDOW("", """
            SELECT window_start, window_end, COUNT(product) AS products, MIN(amount) AS smallest
            FROM HOP(TABLE orders, DESCRIPTOR(_timestamp), INTERVAL '20' SECOND, INTERVAL '1' MINUTE)
            GROUP BY window_start, window_end HAVING MIN(id) >= 0""", """
            SELECT opened, opened + INTERVAL '1 minute', COUNT(product), MIN(amount)
            FROM (SELECT *, date_bin('20 seconds', _timestamp, 'epoch') - hop * INTERVAL '20 seconds' AS opened
                  FROM orders, generate_series(0, 2) AS hop WHERE id >= 0) hops GROUP BY opened"""),

    SESSION_WINDOW("", """
            SELECT customer, window_start, window_end, COUNT(*) AS orders
            FROM SESSION(TABLE orders PARTITION BY customer, DESCRIPTOR(_timestamp), INTERVAL '15' SECOND)
            GROUP BY customer, window_start, window_end HAVING MIN(id) >= 0""", """
            SELECT customer, MIN(_timestamp), MAX(_timestamp) + INTERVAL '15 seconds', COUNT(*)
            FROM (SELECT *, COUNT(*) FILTER (WHERE gap > INTERVAL '15 seconds') OVER (PARTITION BY customer ORDER BY _timestamp) AS visit
                  FROM (SELECT *, _timestamp - LAG(_timestamp) OVER (PARTITION BY customer ORDER BY _timestamp) AS gap
                        FROM orders WHERE id >= 0) gaps) visits GROUP BY customer, visit"""),

    STREAM_STREAM_JOIN("", """
            SELECT o.id, o.amount, p.card FROM orders o LEFT JOIN payments p
            ON p.order_id = o.id AND p._timestamp BETWEEN o._timestamp AND o._timestamp + INTERVAL '20' SECOND WHERE o.id >= 0""", null),

    STREAM_TABLE_JOIN("", """
            SELECT o.id, o.customer, c.region FROM orders o
            LEFT JOIN customers FOR SYSTEM_TIME AS OF o._timestamp AS c ON c._key = o.customer WHERE o.id >= 0""", """
            SELECT o.id, o.customer, (SELECT region FROM customer_changes c WHERE c._key = o.customer AND c._timestamp <= o._timestamp
                                      ORDER BY c._timestamp DESC LIMIT 1) FROM orders o WHERE o.id >= 0"""),

    UPDATING_JOIN("WITH ('key.columns' = 'id')", "SELECT o.id, o.amount, c.region FROM orders o JOIN customers c ON c._key = o.customer", null),

    TOP_N("", """
            SELECT customer, place, id, amount FROM (
              SELECT customer, id, amount, ROW_NUMBER() OVER (PARTITION BY customer ORDER BY amount DESC, id) AS place FROM orders) ranked
            WHERE place <= 3""", null);

    /** The clause between {@code CREATE TABLE name} and {@code AS}. */
    final String options;
    final String flink;
    final String postgreSql;

    /** @param postgreSql null if it is the same text */
    Question(String options, String flink, String postgreSql) {
        this.options = options;
        this.flink = flink;
        this.postgreSql = postgreSql == null ? flink : postgreSql;
    }

    String topic() {
        return name().toLowerCase(Locale.ROOT);
    }

    String createTable() {
        return "CREATE TABLE " + topic() + " " + options + " AS " + flink;
    }
}
