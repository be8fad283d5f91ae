package org.milena.connect.logging;

import org.milena.service.logging.ServiceLogProvider;
import org.slf4j.ILoggerFactory;

/** The deployment's SLF4J back end, whose levels can change while it runs. */
public final class ServerLogProvider extends ServiceLogProvider {

    @Override
    public ILoggerFactory getLoggerFactory() {
        return LogLevels::logger;
    }
}
