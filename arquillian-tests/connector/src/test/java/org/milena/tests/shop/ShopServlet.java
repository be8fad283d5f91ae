package org.milena.tests.shop;

import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.naming.InitialContext;
import javax.sql.DataSource;
import org.milena.connector.MilenaConnection;
import org.milena.connector.MilenaConnectionFactory;
import org.milena.connector.OutboundRecord;
import org.milena.tests.shop.Transactions.Work;

/**
 * Writes a row and a record in one transaction: {@code ?way=w&factory=f&end=commit|rollback&id=i}. The response has what was thrown, and ends with
 * whether the row exists. Without parameters, it lists what {@link ReceiptBean} has received.
 */
@WebServlet("/buy")
@DataSourceDefinition(name = ShopServlet.DATABASE, className = "org.h2.jdbcx.JdbcDataSource", url = "jdbc:h2:mem:shop", user = "sa", password = "sa")
public class ShopServlet extends HttpServlet {

    static final String FACTORY = "org.milena.connector.MilenaConnectionFactory";
    static final String DATABASE = "java:app/shop/database";
    static final String TOPIC = "shop-purchases";
    static final int POOL_SIZE = 4;

    private static final long serialVersionUID = 1L;

    @Inject
    private transient Transactions transactions;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain");
        String id = request.getParameter("id");
        if (id == null) {
            response.getWriter().print(ReceiptBean.RECEIVED);
            return;
        }
        execute("CREATE TABLE IF NOT EXISTS purchases (id VARCHAR(80))", null);
        try {
            buy(request.getParameter("way"), InitialContext.doLookup("java:app/shop/" + request.getParameter("factory")), id,
                    "rollback".equals(request.getParameter("end")));
        } catch (Exception e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                response.getWriter().println(cause);
            }
        }
        response.getWriter().print("row=" + execute("SELECT id FROM purchases WHERE id = ?", id));
    }

    private void buy(String way, MilenaConnectionFactory factory, String id, boolean rollBack) throws Exception {
        Work openAndSend = () -> {
            try (MilenaConnection connection = factory.getConnection()) {
                connection.send(TOPIC, id);
            }
        };
        Work openEarly = () -> {
            try (MilenaConnection connection = factory.getConnection()) {
                withRow(id, rollBack, () -> connection.send(TOPIC, id));
                connection.send(TOPIC, id + "-afterwards");
            }
        };
        switch (way) {
            case "plain" -> withRow(id, rollBack, openAndSend);
            case "early" -> openEarly.run();
            case "nested" -> transactions.run(openEarly);
            case "around" -> withRow(id, rollBack, () -> {
                try (MilenaConnection connection = factory.getConnection()) {
                    connection.send(TOPIC, id);
                    withRow(id + "-inner", !rollBack, () -> { });
                }
            });
            case "proxy" -> throughContextService(() -> withRow(id, rollBack, openAndSend));
            case "exhausted" -> withEmptyPool(factory, () -> withRow(id, rollBack, openAndSend));
            case "marked" -> {
                try (MilenaConnection connection = factory.getConnection()) {
                    withRow(id, false, () -> {
                        markForRollback();
                        connection.send(TOPIC, id);
                    });
                }
            }
            case "observed" -> withRow(id, rollBack, () -> {
                openAndSend.run();
                transactions.afterwards(factory, id);
            });
            case "observed-user" -> withUserTransaction(id, rollBack, () -> {
                openAndSend.run();
                transactions.afterwards(factory, id);
            });
            case "doomed" -> withRow(id, false, () -> {
                markForRollback();
                transactions.afterwards(factory, id);
            });
            case "observed-open" -> {
                try (MilenaConnection connection = factory.getConnection()) {
                    withRow(id, rollBack, () -> {
                        connection.send(TOPIC, id);
                        transactions.atCompletion(() -> connection.send(TOPIC, id + "-completed"));
                    });
                }
            }
            case "late" -> {
                try (MilenaConnection connection = factory.getConnection()) {
                    transactions.afterTimeout(() -> connection.send(TOPIC, id), openAndSend);
                }
            }
            case "twice" -> withRow(id, rollBack, () -> {
                openAndSend.run();
                openAndSend.run();
            });
            case "thread" -> withRow(id, rollBack, () -> onOwnThread(openAndSend));
            case "avro" -> withRow(id, rollBack, () -> {
                try (MilenaConnection connection = factory.getConnection()) {
                    connection.send(OutboundRecord.to(ReceiptBean.TOPIC).key("{\"number\": 7}").valueObject(Receipt.paid(id)));
                }
            });
            default -> throw new IllegalArgumentException(way);
        }
    }

    private void withRow(String id, boolean rollBack, Work send) throws Exception {
        transactions.run(() -> {
            execute("INSERT INTO purchases VALUES (?)", id);
            send.run();
            if (rollBack) {
                markForRollback();
            }
        });
    }

    private static void withUserTransaction(String id, boolean rollBack, Work send) throws Exception {
        UserTransaction transaction = InitialContext.doLookup("java:comp/UserTransaction");
        transaction.begin();
        boolean commit = false;
        try {
            execute("INSERT INTO purchases VALUES (?)", id);
            send.run();
            commit = !rollBack;
        } finally {
            if (commit) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
        }
    }

    private static void markForRollback() throws Exception {
        InitialContext.<TransactionSynchronizationRegistry>doLookup("java:comp/TransactionSynchronizationRegistry").setRollbackOnly();
    }

    private static void throughContextService(Work work) throws Exception {
        Work proxy = InitialContext.<ContextService>doLookup("java:comp/DefaultContextService").createContextualProxy(work, Work.class);
        onOwnThread(proxy, "shop");
    }

    private static void onOwnThread(Work work) throws Exception {
        onOwnThread(work, "Thread-1");
    }

    private static void onOwnThread(Work work, String name) throws Exception {
        FutureTask<Void> task = new FutureTask<>(() -> {
            work.run();
            return null;
        });
        new Thread(task, name).start();
        task.get();
    }

    /** The work runs on another thread, so that the server cannot give it one of the held connections. */
    private static void withEmptyPool(MilenaConnectionFactory factory, Work work) throws Exception {
        List<MilenaConnection> held = new ArrayList<>();
        try {
            while (held.size() < POOL_SIZE) {
                held.add(factory.getConnection());
            }
            throughContextService(work);
        } finally {
            held.forEach(MilenaConnection::close);
        }
    }

    /** Returns whether the statement has found a row. */
    private static boolean execute(String sql, String parameter) throws IOException {
        try (Connection connection = InitialContext.<DataSource>doLookup(DATABASE).getConnection();
             PreparedStatement statement = connection.prepareStatement(sql)) {
            if (parameter != null) {
                statement.setString(1, parameter);
            }
            return statement.execute() && statement.getResultSet().next();
        } catch (Exception e) {
            throw new IOException(sql, e);
        }
    }
}
