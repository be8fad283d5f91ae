package org.milena.setup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** The data sources in WildFly's {@code standalone.xml}, and the jboss-cli commands that change them. */
final class DataSources {

    static final String LOG_CLASS = "org.milena.jdbc.TransactionLogDataSource";

    private static final String GUARDED_CLASS = "org.milena.jdbc.GuardedPostgreSqlDataSource";
    private static final String UNGUARDED_CLASS = "org.postgresql.xa.PGXADataSource";
    private static final String DRIVER = "milena-postgresql";
    private static final String SUBSYSTEM = "/subsystem=datasources";

    private final Element root;

    DataSources(Path configuration) {
        this.root = WildFlyConfiguration.parse(configuration).getDocumentElement();
    }

    /** @throws SetupException if the name is taken, or a value cannot be stored */
    List<String> define(String name, String url, String user, String password) {
        String address = SUBSYSTEM + "/xa-data-source=" + name;
        return batch(List.of(
                address + ":add(" + commonAttributes(name, user, password) + ", xa-datasource-class=" + GUARDED_CLASS + ")",
                address + "/xa-datasource-properties=URL:add(value=" + quote(url, "The URL") + ")"),
                "Applications find the data source as " + jndiName(name));
    }

    /** Defines a data source without JTA, and makes it the transaction manager's store. It fails like {@link #define}. */
    List<String> defineTransactionLog(String name, String url, String user, String password) {
        if (all("jdbc-store").findAny().isPresent()) {
            throw new SetupException("The transaction log is already in a database. Change its data source with bin/milena cli.");
        }
        String address = SUBSYSTEM + "/data-source=" + name;
        String write = "/subsystem=transactions:write-attribute(name=";
        List<String> operations = new ArrayList<>(List.of(
                address + ":add(" + commonAttributes(name, user, password) + ", datasource-class=" + LOG_CLASS + ", jta=false, use-ccm=false)",
                address + "/connection-properties=URL:add(value=" + quote(url, "The URL") + ")",
                write + "jdbc-store-datasource, value=" + quote(jndiName(name), "NAME") + ")",
                write + "use-jdbc-store, value=true)"));
        for (String store : List.of("action", "communication", "state")) {
            operations.add(write + "jdbc-" + store + "-store-table-prefix, value=\"" + TransactionLog.TABLE_PREFIX.replace("\"", "\\\"") + "\")");
        }
        return batch(operations, "The server keeps its transaction log in the database from its next start");
    }

    private static String jndiName(String name) {
        return "java:/jdbc/" + name;
    }

    private String commonAttributes(String name, String user, String password) {
        String jndiName = jndiName(name);
        if (Stream.concat(all("xa-datasource"), all("datasource"))
                .anyMatch(each -> each.getAttribute("pool-name").equals(name) || each.getAttribute("jndi-name").equals(jndiName))) {
            throw new SetupException("The data source " + name + " exists. Choose another name, or change or remove it with bin/milena cli.");
        }
        return "jndi-name=" + quote(jndiName, "NAME") + ", driver-name=" + DRIVER
                + ", user-name=" + quote(user, "The user") + ", password=" + quote(password, "The password") + ", validate-on-match=true"
                + ", valid-connection-checker-class-name=org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker";
    }

    /** Returns no commands if no data source is unguarded. */
    List<String> guardAll() {
        List<String> names = all("xa-datasource").filter(this::isUnguarded).map(each -> each.getAttribute("pool-name")).toList();
        List<String> operations = new ArrayList<>();
        for (String name : names) {
            String write = SUBSYSTEM + "/xa-data-source=" + quote(name, "The name " + name) + ":write-attribute(name=";
            operations.add(write + "driver-name, value=" + DRIVER + ")");
            operations.add(write + "xa-datasource-class, value=" + GUARDED_CLASS + ")");
        }
        return names.isEmpty() ? List.of() : batch(operations, "Guarded from the next start of the server: " + String.join(" ", names));
    }

    /** The class is the data source's own, or else that of its driver. */
    private boolean isUnguarded(Element dataSource) {
        String own = text(dataSource, "xa-datasource-class");
        if (!own.isEmpty()) {
            return own.equals(UNGUARDED_CLASS);
        }
        return drivers(text(dataSource, "driver")).anyMatch(driver -> text(driver, "xa-datasource-class").equals(UNGUARDED_CLASS));
    }

    private List<String> batch(List<String> operations, String result) {
        List<String> commands = new ArrayList<>(List.of("batch"));
        if (drivers(DRIVER).findAny().isEmpty()) {
            commands.add(SUBSYSTEM + "/jdbc-driver=" + DRIVER + ":add(driver-name=" + DRIVER + ", driver-module-name=org.milena.postgresql)");
        }
        commands.addAll(operations);
        commands.addAll(List.of("run-batch", "echo " + result));
        return commands;
    }

    private Stream<Element> drivers(String name) {
        return all("driver").filter(driver -> driver.hasAttribute("name") && driver.getAttribute("name").equals(name));
    }

    private Stream<Element> all(String tag) {
        return WildFlyConfiguration.within(root, tag);
    }

    private static String text(Element parent, String tag) {
        return WildFlyConfiguration.within(parent, tag).map(child -> child.getTextContent().strip()).findFirst().orElse("");
    }

    private static String quote(String value, String subject) {
        if (value.contains("${") || value.chars().anyMatch(Character::isISOControl) || !value.equals(value.strip())) {
            throw new SetupException(subject + " has ${, a control character, or a space at one end, which WildFly would not keep.");
        }
        return '"' + value.replaceAll("[\"\\\\$`]", "\\\\$0") + '"';
    }
}
