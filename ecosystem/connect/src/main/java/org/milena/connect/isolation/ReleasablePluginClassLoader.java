package org.milena.connect.isolation;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ResourceBundle;
import org.apache.kafka.connect.runtime.isolation.PluginClassLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connect's class loader for one plugin, which can also undo the plugin's JVM-wide registrations. */
final class ReleasablePluginClassLoader extends PluginClassLoader {
    private static final Logger LOG = LoggerFactory.getLogger(ReleasablePluginClassLoader.class);

    static {
        registerAsParallelCapable();
    }

    ReleasablePluginClassLoader(URL location, URL[] urls, ClassLoader parent) {
        super(location, urls, parent);
    }

    /** Deregisters the plugin's JDBC drivers and closes its jars. Call it once, after the plugin's connectors have stopped. */
    void release() {
        try (this; InputStream in = DriverRemover.class.getResourceAsStream(DriverRemover.class.getSimpleName() + ".class")) {
            byte[] code = in.readAllBytes();
            ((Runnable) defineClass(DriverRemover.class.getName(), code, 0, code.length).getConstructor().newInstance()).run();
            ResourceBundle.clearCache(this);
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            LOG.warn("The plugin {} could not be released. Its classes may stay in memory until the server restarts.", location(), e);
        }
    }
}
