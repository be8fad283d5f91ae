package org.milena.tests.linkage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The classes of an archive and of the archives in it. As in a WAR, its own classes take precedence over those of its libraries. */
final class Archive implements AutoCloseable {

    private static final String WAR_CLASSES = "WEB-INF/classes/";
    private static final String SUFFIX = ".class";

    private final Path scratch;
    private final List<ZipFile> files = new ArrayList<>();
    private final Map<String, Location> classes = new HashMap<>();
    private final Set<String> providers = new HashSet<>();

    /** @param entries selects the entries of the outermost archive that form one class path */
    Archive(Path file, Predicate<String> entries, Path scratch) throws IOException {
        this.scratch = scratch;
        add(file, entries, false);
    }

    private void add(Path file, Predicate<String> selected, boolean webModule) throws IOException {
        ZipFile zip = new ZipFile(file.toFile());
        files.add(zip);
        List<ZipEntry> nested = new ArrayList<>();
        for (ZipEntry entry : zip.stream().filter(each -> !each.isDirectory() && selected.test(each.getName())).toList()) {
            String name = entry.getName().replace(WAR_CLASSES, "");
            if (name.endsWith(SUFFIX)) {
                classes.putIfAbsent(name.substring(0, name.length() - SUFFIX.length()), new Location(zip, entry, webModule));
            } else if (name.endsWith(".jar") || name.endsWith(".war")) {
                nested.add(entry);
            } else if (name.startsWith("META-INF/services/")) {
                new String(new Location(zip, entry, webModule).read(), StandardCharsets.UTF_8).lines()
                        .forEach(line -> providers.add(line.replaceFirst("#.*", "").strip().replace('.', '/')));
            }
        }
        nested.sort(Comparator.comparing(entry -> entry.getName().endsWith(".war")));
        for (ZipEntry entry : nested) {
            Path copy = scratch.resolve(files.size() + ".zip");
            try (InputStream in = zip.getInputStream(entry)) {
                Files.copy(in, copy);
            }
            add(copy, name -> true, webModule || entry.getName().endsWith(".war"));
        }
    }

    /** Milena's classes, those directly in a WAR, and the providers of services. */
    List<String> entryPoints() {
        return classes.keySet().stream().filter(name -> name.startsWith("org/milena/") || providers.contains(name)
                || classes.get(name).entry().getName().startsWith(WAR_CLASSES)).sorted().toList();
    }

    boolean contains(String name) {
        return classes.containsKey(name);
    }

    /** The rest of an EAR does not see its web module. */
    boolean isVisible(String name, String from) {
        return contains(name) && (!classes.get(name).webModule() || classes.get(from).webModule());
    }

    byte[] read(String name) throws IOException {
        return classes.get(name).read();
    }

    @Override
    public void close() throws IOException {
        for (ZipFile file : files) {
            file.close();
        }
    }

    /** An entry of an open archive. */
    private record Location(ZipFile zip, ZipEntry entry, boolean webModule) {

        byte[] read() throws IOException {
            try (InputStream in = zip.getInputStream(entry)) {
                return in.readAllBytes();
            }
        }
    }
}
