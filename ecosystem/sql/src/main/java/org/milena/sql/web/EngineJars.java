package org.milena.sql.web;

import jakarta.servlet.ServletContext;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.sql.common.Directories;
import org.milena.sql.process.EngineCommand;

/** Copies the engine's jars out of the WAR when they are first needed, and deletes the copies at undeployment. */
final class EngineJars implements EngineCommand.ClassPath, AutoCloseable {

    private static final String IN_WAR = "/WEB-INF/engine/";
    /** The engine also uses the WAR's own libraries, except for the one that needs an application server. */
    private static final String SHARED = "/WEB-INF/lib/";
    private static final String NOT_SHARED = SHARED + "milena-service-support";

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
        List<String> resources = Stream.concat(jarsIn(IN_WAR), jarsIn(SHARED)).filter(resource -> !resource.startsWith(NOT_SHARED))
                .sorted(Comparator.comparing(EngineJars::fileName)).toList();
        Directories.delete(directory);
        Directories.createPrivate(directory);
        List<Path> copies = new ArrayList<>();
        for (String resource : resources) {
            Path copy = directory.resolve(fileName(resource));
            try (InputStream in = war.getResourceAsStream(resource)) {
                Files.copy(in, copy);
            }
            copies.add(copy);
        }
        return copies;
    }

    private Stream<String> jarsIn(String path) throws IOException {
        Set<String> resources = war.getResourcePaths(path);
        if (resources == null || resources.isEmpty()) {
            throw new IOException("milena-sql.war has no " + path + ". Build it again together with the module sql-engine");
        }
        return resources.stream().filter(name -> name.endsWith(".jar"));
    }

    private static String fileName(String resource) {
        return resource.substring(resource.lastIndexOf('/') + 1);
    }

    @Override
    public synchronized void close() throws IOException {
        Directories.delete(directory);
    }
}
