package org.milena.setup.jms;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the checks of the very {@code milena-jms.rar} that is to be deployed, in this process, so that the command repeats none of its rules. */
final class ArchiveChecks implements AdapterChecks, AutoCloseable {

    private static final String CHECKS = "org.milena.jms.ra.SwitchChecks";
    private static final String API_JAR = "jakarta\\.(jms|resource|ejb|transaction)-api.*\\.jar";

    private final Path rar;
    private final Path apiDirectory;
    private final AdapterClasses classes;

    /** @param apiDirectory has the server's Jakarta EE API jars, at any depth */
    ArchiveChecks(Path rar, Path apiDirectory) {
        this.rar = rar;
        this.apiDirectory = apiDirectory;
        this.classes = new AdapterClasses(rar, apiDirectory, API_JAR);
    }

    @Override
    public Optional<String> bean(Map<String, String> activationProperties) {
        return call("bean", activationProperties);
    }

    @Override
    public List<String> unknownProperties(Map<String, String> activationProperties) {
        return call("unknownProperties", activationProperties);
    }

    @Override
    public Optional<String> destination(boolean queue, String name) {
        return call("destination", queue, name);
    }

    @Override
    public Optional<String> messageProperty(String name) {
        return call("messageProperty", name);
    }

    @Override
    public Optional<String> broker(String bootstrapServers, String clientConfigFile, String addressSettings, String serverName) {
        return call("broker", bootstrapServers, clientConfigFile, addressSettings, serverName);
    }

    @SuppressWarnings("unchecked")
    private <T> T call(String name, Object... arguments) {
        try {
            return (T) classes.call(CHECKS, name, arguments);
        } catch (IOException | ReflectiveOperationException | LinkageError e) {
            throw new SwitchException("The checks of " + rar + " cannot run with the APIs in " + apiDirectory + " ("
                    + (e.getCause() == null ? e : e.getCause()) + "). Use the archive of this command's release, and a Jakarta EE 10 server.");
        }
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
