package org.milena.broker.ejb;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.broker.command.Installation;
import org.milena.broker.command.RecoveryCommands;
import org.milena.broker.config.BrokerConfig;

/**
 * The main class of {@code milena restore}, {@code promote} and {@code backup}. It runs outside the application server, with this jar and the EAR's
 * libraries on the class path, and reads the same {@link Settings} as the server.
 */
public final class RecoveryTool {

    private static final Pattern H2_FILE_URL = Pattern.compile("jdbc:h2:(?:file:)?([/.][^;]*).*");

    private RecoveryTool() {
    }

    public static void main(String[] arguments) {
        System.exit(RecoveryCommands.runInThisProcess(List.of(arguments), () -> installation(settings())));
    }

    /** As in WildFly, the properties of {@code standalone.xml} override those of the command line. */
    private static Settings settings() {
        String base = System.getProperty("jboss.server.base.dir");
        if (base != null) {
            Settings.PlainSource given = new Settings.PlainSource(System::getProperty, System::getenv);
            WildFlyProperties.read(Path.of(base, "configuration", "standalone.xml"), name -> given.apply(name).isPresent())
                    .forEach(System::setProperty);
        }
        return Settings.ofThisServer();
    }

    static Installation installation(Settings settings) {
        BrokerConfig config = settings.brokerConfig();
        UnprefixedSettings.of(settings).rejectForeignLogDirs(config);
        List<Path> databases = databaseFiles(settings);
        if (!settings.databaseMayBeShared()) {
            return new Installation(config, Installation.Kind.STANDALONE, databases);
        }
        OptionalInt nodeId = settings.nodeId().isPresent() ? settings.nodeId() : NodeIdResolver.storedId(config.logDirs(), settings.dataDirectory());
        return nodeId.isPresent() ? new Installation(settings.brokerConfig(nodeId.getAsInt()), Installation.Kind.CLUSTERED, databases)
                : new Installation(config, Installation.Kind.CLUSTERED_WITHOUT_ID, databases);
    }

    /** The broker's own file counts with any database, because {@link UserMigration} would copy its users. */
    private static List<Path> databaseFiles(Settings settings) {
        List<Path> files = new ArrayList<>(List.of(settings.ownDatabaseFile()));
        Matcher h2 = H2_FILE_URL.matcher(String.valueOf(settings.database().url()));
        if (h2.matches()) {
            files.add(Path.of(h2.group(1) + ".mv.db").toAbsolutePath());
        }
        return files;
    }
}
