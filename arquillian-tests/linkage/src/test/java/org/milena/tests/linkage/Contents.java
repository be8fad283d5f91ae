package org.milena.tests.linkage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * What an archive really contains, with the contents of its WAR.
 *
 * @param jars the file names of the nested archives, without versions and extensions
 * @param classes the name and checksum of each class that is not in a package of Milena
 */
record Contents(List<String> jars, Set<String> classes) {

    static Contents of(Path archive, Path scratch) throws IOException {
        Contents contents = new Contents(new ArrayList<>(), new HashSet<>());
        contents.add(archive, scratch);
        return contents;
    }

    private void add(Path archive, Path scratch) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                String name = entry.getName().replace("WEB-INF/classes/", "");
                if (name.endsWith(".class") && !name.startsWith("org/milena/")) {
                    classes.add(name + " " + entry.getCrc());
                } else if ((name.endsWith(".jar") || name.endsWith(".war")) && !archive.toString().endsWith(".jar")
                        || name.matches("META-INF/milena-test/.*\\.jar")) {
                    String file = name.substring(name.lastIndexOf('/') + 1);
                    jars.add(file.replaceFirst("^cel-", "").replaceFirst("(-\\d+\\.\\d.*)?\\.[jw]ar$", ""));
                    Path copy = scratch.resolve(file);
                    Files.copy(zip.getInputStream(entry), copy, StandardCopyOption.REPLACE_EXISTING);
                    add(copy, scratch);
                    Files.delete(copy);
                }
            }
        }
    }
}
