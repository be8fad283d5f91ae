package org.milena.sql.web;

import java.lang.System.Logger.Level;
import org.milena.service.logging.ServerLogger;
import org.milena.service.logging.ServiceLogProvider;
import org.slf4j.ILoggerFactory;

/**
 * The deployment's SLF4J back end, which only Kafka's clients use. At INFO, each of them would log all its configs and every step of its start. They
 * log from WARN, unless the server has DEBUG turned on for them when the service is deployed.
 */
public final class SqlLogProvider extends ServiceLogProvider {

    @Override
    public ILoggerFactory getLoggerFactory() {
        return name -> new ServerLogger(name, System.getLogger(name).isLoggable(Level.DEBUG) ? "DEBUG" : "WARN");
    }
}
