package org.milena.tests.orders;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.server.AppServer;

/** The database is a process of its own, which survives the server. */
@LongRun
class OrderServiceOnPostgreSqlIT extends OrderService {

    private static PostgreSql postgreSql;

    @BeforeAll
    static void start() throws Exception {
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
        return Database.inDoubt(postgreSql);
    }

    /** All points, and on Payara a random one of each kind. {@code -Dpoint=A,B} chooses. */
    static List<Point> points() {
        String chosen = System.getProperty("point");
        if (chosen != null) {
            return Arrays.stream(chosen.split(",")).map(Point::valueOf).toList();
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
