package org.milena.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Run with {@code -DwriteDocs=true} to write the table anew after a spec has changed. */
class PrivateApiDocumentTest {

    private static final Path PAGE = Path.of("../../docs/internals/private-apis.md");
    private static final Path SPECS = Path.of("src/main/messages");
    private static final String HEADER = "| key | API | versions | sent by | purpose |\n|---|---|---|---|---|\n";

    @Test
    void thePageListsEveryApi() throws IOException {
        StringBuilder table = new StringBuilder(HEADER);
        for (PrivateApiKey api : Stream.of(PrivateApiKey.values()).sorted(Comparator.comparing(PrivateApiKey::id)).toList()) {
            String versions = api.latestVersion() == 0 ? "0" : "0 to " + api.latestVersion();
            table.append("| %d | %s | %s | `%s` | %s |\n".formatted(api.id(), api.apiName(), versions, api.sender().softwareName(), purpose(api)));
        }
        String text = Files.readString(PAGE);
        String expected = text.substring(0, text.indexOf(HEADER)) + table;
        if (Boolean.getBoolean("writeDocs")) {
            Files.writeString(PAGE, expected);
        } else {
            assertThat(text).as("write it anew with -DwriteDocs=true").isEqualTo(expected);
        }
    }

    /** The first sentence of the request's comment. */
    private static String purpose(PrivateApiKey api) throws IOException {
        String comment = Files.readString(SPECS.resolve(api.apiName() + "Request.json")).lines().takeWhile(line -> line.startsWith("// "))
                .map(line -> line.substring(3)).collect(Collectors.joining(" "));
        assertThat(comment).as("the comment of " + api.apiName()).isNotEmpty();
        return comment.split("(?<=\\.) ", 2)[0];
    }

    @Test
    void everyFieldIsDescribed() throws IOException {
        try (Stream<Path> specs = Files.list(SPECS)) {
            for (Path spec : specs.toList()) {
                String fields = Files.readString(spec);
                assertThat(fields.split("\"about\": ")).as(spec.toString()).hasSameSizeAs(fields.split("\", \"type\": "));
            }
        }
    }
}
