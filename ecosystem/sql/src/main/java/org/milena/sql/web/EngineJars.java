package org.milena.sql.web;

import jakarta.servlet.ServletContext;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.milena.sql.common.Directories;
import org.milena.sql.process.EngineCommand;

/** Copies the engine's jars out of the WAR when they are first needed, and deletes the copies at undeployment. */
final class EngineJars implements EngineCommand.ClassPath, AutoCloseable {

    private static final String IN_WAR = "/WEB-INF/engine/";

    private final ServletContext war;
    private final Path directory;
    private List<Path> jars = List.of();

    EngineJars(ServletContext war, Path directory) {
        this.war = war;
        this.directory = directory;
    }

    /** The jars are listed in a fixed order. The order of a wildcard differs between file systems. */
    @Override
    public synchronized String prepare() throws IOException {
        if (jars.isEmpty() || !jars.stream().allMatch(Files::exists)) {
            jars = unpack();
        }
        Path workingDirectory = directory.getParent();
        return String.join(File.pathSeparator, jars.stream().map(jar -> workingDirectory.relativize(jar).toString()).toList());
    }

    private List<Path> unpack() throws IOException {
        Set<String> resources = war.getResourcePaths(IN_WAR);
        if (resources == null || resources.isEmpty()) {
            throw new IOException("milena-sql.war has no " + IN_WAR + ". Build it again together with the module sql-engine");
        }
        Directories.delete(directory);
        Directories.createPrivate(directory);
        List<Path> copies = new ArrayList<>();
        for (String resource : resources.stream().filter(name -> name.endsWith(".jar")).sorted().toList()) {
            Path copy = directory.resolve(resource.substring(IN_WAR.length()));
            try (InputStream in = war.getResourceAsStream(resource)) {
                Files.copy(in, copy);
            }
            copies.add(copy);
        }
        return copies;
    }

    @Override
    public synchronized void close() throws IOException {
        Directories.delete(directory);
    }
}
