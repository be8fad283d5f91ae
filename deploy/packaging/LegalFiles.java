import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.cyclonedx.model.License;

/** Writes LICENSE, NOTICE, THIRD-PARTY.txt and the licence texts of an archive. */
final class LegalFiles {

    private final Path directory;
    private final List<Licences.Terms> libraries;

    LegalFiles(Path directory, List<Licences.Terms> libraries) {
        this.directory = directory;
        this.libraries = libraries.stream().filter(terms -> terms.library().isThirdParty()).toList();
    }

    /** @param changes how the archive modifies its libraries, or an empty string */
    void write(Path checkout, String title, String changes) throws IOException {
        String preface = changes.isEmpty() ? "" : "\n" + changes + "\n";
        Files.createDirectories(directory.resolve("licenses"));
        Files.copy(checkout.resolve("LICENSE"), directory.resolve("LICENSE"));
        Files.writeString(directory.resolve("NOTICE"), Files.readString(checkout.resolve("NOTICE")) + preface + notices());
        StringBuilder list = new StringBuilder("Third-party libraries in " + title + "\n\nThe text of each licence is in licenses/.\n" + preface);
        for (Licences.Terms terms : libraries) {
            list.append('\n').append(terms.library().coordinates()).append('\n').append(line("Licence", String.join(" AND ", terms.licences())))
                    .append(line("Notice", terms.copyright())).append(line("Source code", terms.source()));
            for (Map.Entry<String, byte[]> file : terms.files().entrySet()) {
                String name = "licenses/" + terms.library().coordinates().replace(':', '_') + "/" + file.getKey();
                Files.createDirectories(directory.resolve(name).getParent());
                Files.write(directory.resolve(name), file.getValue());
                list.append(line("File", name));
            }
        }
        Files.writeString(directory.resolve("THIRD-PARTY.txt"), list);
        for (String identifier : libraries.stream().flatMap(terms -> terms.licences().stream()).distinct().toList()) {
            copyText(identifier);
        }
    }

    /** CycloneDX's library contains SPDX's licence texts, so the build downloads none. */
    private void copyText(String identifier) throws IOException {
        String name = "licenses/" + identifier + ".txt";
        try (InputStream text = License.class.getResourceAsStream("/" + name)) {
            if (text == null) {
                throw new IOException(identifier + " in licences.properties is not an SPDX identifier");
            }
            Files.copy(text, directory.resolve(name));
        }
    }

    private String notices() {
        Map<String, List<String>> owners = new LinkedHashMap<>();
        libraries.forEach(terms -> terms.files().forEach((name, content) -> {
            if (name.toLowerCase(Locale.ROOT).contains("notice")) {
                String notice = new String(content, StandardCharsets.UTF_8).strip();
                owners.computeIfAbsent(notice, text -> new ArrayList<>()).add(terms.library().coordinates());
            }
        }));
        StringBuilder all = new StringBuilder();
        owners.forEach((notice, names) -> all.append("\n" + "=".repeat(80) + "\n" + String.join("\n", names) + "\n\n" + notice + "\n"));
        return all.toString();
    }

    private static String line(String label, String value) {
        return value == null ? "" : "    " + label + ": " + value + "\n";
    }
}
