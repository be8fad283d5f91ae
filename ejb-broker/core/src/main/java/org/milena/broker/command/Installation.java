package org.milena.broker.command;

import java.nio.file.Path;
import java.util.List;
import org.milena.broker.config.BrokerConfig;

/**
 * What the server on this node will find when it starts.
 *
 * @param config        its static configs
 * @param databaseFiles the files of the embedded metadata databases that it would read, whether they exist or not
 */
public record Installation(BrokerConfig config, Kind kind, List<Path> databaseFiles) {

    /** Whether the server can have other brokers beside it. */
    public enum Kind {
        STANDALONE,
        /** Its metadata database may be shared. */
        CLUSTERED,
        /** The same, and the database would assign its {@code node.id} at the first start. */
        CLUSTERED_WITHOUT_ID
    }
}
