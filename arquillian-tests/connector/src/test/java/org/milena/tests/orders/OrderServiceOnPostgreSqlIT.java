package org.milena.tests.orders;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Seeds;
import org.milena.testing.server.AppServer;

/** The database is a process of its own, which survives the server. */
class OrderServiceOnPostgreSqlIT extends OrderService {

    private static PostgreSql postgreSql;

    @BeforeAll
    static void start() throws Exception {
        Assumptions.assumeTrue(Seeds.isLongRun() || AppServer.isWildFly(),
                "on Payara, which takes long to start, only with -Plong");
        postgreSql = PostgreSql.startOrSkip();
        install(Database.of(postgreSql));
    }

    @AfterAll
    static void stopPostgreSql() throws Exception {
        if (postgreSql != null) {
            stop();
            postgreSql.close();
        }
    }

    @Override
    int inDoubt() throws Exception {
        try (Connection connection = DriverManager.getConnection(postgreSql.url(), postgreSql.user(), null); Statement statement = connection.createStatement();
             ResultSet found = statement.executeQuery("SELECT count(*) FROM pg_prepared_xacts")) {
            found.next();
            return found.getInt(1);
        }
    }

    /**
     * CI: a rollback and a commit by recovery, and markers that the broker must complete. With -Plong all points, and on Payara a random one of
     * each kind. {@code -Dpoint=A,B} chooses.
     */
    static List<Point> points() {
        String chosen = System.getProperty("point");
        if (chosen != null) {
            return Arrays.stream(chosen.split(",")).map(Point::valueOf).toList();
        }
        if (!Seeds.isLongRun()) {
            return List.of(Point.AFTER_DATABASE_PREPARED, Point.AFTER_DECISION, Point.BETWEEN_MARKERS);
        }
        List<Point> all = new ArrayList<>(Point.ofThisServer());
        Collections.shuffle(all, Seeds.random());
        return AppServer.isWildFly() ? all
                : Arrays.stream(Point.Kind.values()).map(kind -> all.stream().filter(point -> point.kind == kind).findFirst().orElseThrow()).toList();
    }

    @ParameterizedTest
    @Order(6)
    @MethodSource("points")
    void orderRowAndShipmentAgreeAfterTheServerWasHaltedAt(Point point) throws Exception {
        haltAt(point);
    }
}
