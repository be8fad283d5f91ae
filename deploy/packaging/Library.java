import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** A Maven artifact that an archive contains. The classifier is empty if it has none. */
record Library(String group, String artifact, String version, String classifier, Path file) {

    static final String MILENA = "org.milena";

    private static final Pattern LEGAL_FILE = Pattern.compile("(?i)(.*[/._-])?(licen[cs]es?|notice|copying)([/._-].*)?");

    /** Reads what {@link #toLine} wrote. */
    static Library ofLine(String line) {
        String[] columns = line.split("\t");
        return new Library(columns[0], columns[1], columns[2], columns[3], Path.of(columns[4]));
    }

    /** Locates the jar {@code group:artifact:version} in a local Maven repository. */
    static Library in(Path repository, String coordinates) {
        String[] parts = coordinates.split(":");
        Path directory = repository.resolve(parts[0].replace('.', '/')).resolve(parts[1]).resolve(parts[2]);
        return new Library(parts[0], parts[1], parts[2], "", directory.resolve(parts[1] + "-" + parts[2] + ".jar"));
    }

    String toLine() {
        return String.join("\t", group, artifact, version, classifier, file.toString());
    }

    String coordinates() {
        return group + ":" + artifact + ":" + version + (classifier.isEmpty() ? "" : ":" + classifier);
    }

    String packageUrl() {
        String type = file.toString().substring(file.toString().lastIndexOf('.') + 1);
        String qualifiers = (classifier.isEmpty() ? "" : "classifier=" + classifier + "&") + "type=" + type;
        return "pkg:maven/" + group + "/" + artifact + "@" + version + "?" + qualifiers;
    }

    boolean isThirdParty() {
        return !group.equals(MILENA);
    }

    Path pom() {
        return file.resolveSibling(artifact + "-" + version + ".pom");
    }

    /** Returns the jar's own licence and notice files, under names without directories. */
    Map<String, byte[]> legalFiles() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (!entry.isDirectory() && !entry.getName().endsWith(".class") && LEGAL_FILE.matcher(entry.getName()).matches()) {
                    files.put(entry.getName().replaceAll("[^\\w.-]", "_"), jar.getInputStream(entry).readAllBytes());
                }
            }
        }
        return files;
    }
}
