package org.milena.tests.linkage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows all references from an archive's entry points, and collects the classes, fields and methods that neither the archive nor its platform
 * has. A string that names a class of the archive counts as a reference, which covers most reflection.
 */
final class Linkage {

    /** Their methods accept any descriptor. */
    private static final Set<String> POLYMORPHIC = Set.of("java/lang/invoke/MethodHandle", "java/lang/invoke/VarHandle");

    private final Archive archive;
    private final boolean deployed;
    private final Map<String, Optional<ClassFile>> parsed = new HashMap<>();
    private final Set<String> reached = new HashSet<>();
    private final Deque<String> unvisited = new ArrayDeque<>();
    private final List<Missing> missing = new ArrayList<>();

    private Linkage(Archive archive, boolean deployed) {
        this.archive = archive;
        this.deployed = deployed;
    }

    /** @param deployed whether the platform has Jakarta EE and MicroProfile besides the JDK */
    static List<Missing> check(Archive archive, boolean deployed) {
        Linkage linkage = new Linkage(archive, deployed);
        archive.entryPoints().forEach(linkage::reach);
        while (!linkage.unvisited.isEmpty()) {
            linkage.visit(linkage.unvisited.remove());
        }
        return linkage.missing;
    }

    private void reach(String name) {
        if (archive.contains(name) && reached.add(name)) {
            unvisited.add(name);
        }
    }

    private void visit(String from) {
        find(from).orElseThrow().drainReferences(name -> {
            reach(name);
            if (archive.contains(name) ? !archive.isVisible(name, from) : find(name).isEmpty()) {
                missing.add(new Missing(from, name));
            }
        }, (owner, member) -> {
            if (!POLYMORPHIC.contains(owner) && lacks(owner, member)) {
                missing.add(new Missing(from, owner + "#" + member));
            }
        }, text -> reach(text.replace('.', '/')));
    }

    /** False if a class is missing, which is reported by itself. */
    private boolean lacks(String owner, String member) {
        ClassFile type = find(owner).orElse(null);
        return type != null && !type.members.contains(member)
                && (member.startsWith("<init>") || type.supertypes.stream().allMatch(supertype -> lacks(supertype, member)));
    }

    private Optional<ClassFile> find(String name) {
        return parsed.computeIfAbsent(name, key -> {
            try {
                return Optional.ofNullable(archive.contains(name) ? archive.read(name) : ofPlatform(name)).map(ClassFile::new);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private byte[] ofPlatform(String name) throws IOException {
        URL url = Linkage.class.getResource("/" + name + ".class");
        boolean ofServer = deployed && (name.startsWith("jakarta/") || name.startsWith("org/eclipse/microprofile/"));
        if (url == null || !ofServer && !url.getProtocol().equals("jrt")) {
            return null;
        }
        try (InputStream in = url.openStream()) {
            return in.readAllBytes();
        }
    }

    /** A reference that cannot be resolved, with dots in its names. */
    record Missing(String from, String target) {

        Missing {
            from = from.replace('/', '.');
            target = target.replace('/', '.');
        }

        @Override
        public String toString() {
            return from + " -> " + target;
        }
    }
}
