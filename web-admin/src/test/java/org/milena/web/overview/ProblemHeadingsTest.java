package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.web.service.Service;

/** Every kind of problem on the overview has a heading that no other kind has. */
class ProblemHeadingsTest {

    private static final Pattern LITERAL_ID = Pattern.compile("(?:ProblemList\\.of|partitions)\\(\"([a-z.-]+)\",");

    private static String heading(String id) {
        return ProblemList.of(id, Stream.of()).heading();
    }

    private static Set<String> ids() throws IOException {
        Set<String> ids = new TreeSet<>(Set.of(Attention.UNKNOWN));
        try (Stream<Path> sources = Files.list(Path.of("src/main/java/org/milena/web/overview"))) {
            for (Path source : sources.toList()) {
                LITERAL_ID.matcher(Files.readString(source)).results().forEach(match -> ids.add(match.group(1).replace('.', '-')));
            }
        }
        EnumSet.complementOf(EnumSet.of(Kind.UNTIERED_HISTORY, Kind.NO_COMMITTED_OFFSET)).forEach(kind -> ids.add(BrokerPoints.id(kind)));
        Stream.of(ProblemKind.values()).forEach(kind -> ids.add("tiered-" + kind.name().toLowerCase(Locale.ROOT)));
        Stream.of(Service.values()).map(Service::id).forEach(id -> ids.addAll(Set.of(id, id + "-failed", id + "-flagged")));
        return ids;
    }

    @Test
    void everyListHasItsOwnHeading() throws IOException {
        Set<String> ids = ids();

        assertThat(ids).contains("dead-letters", "under-min-isr").allSatisfy(id -> assertThat(heading(id)).as(id).isNotEqualTo("Problems"));
        assertThat(ids.stream().map(ProblemHeadingsTest::heading)).doesNotHaveDuplicates();
    }

    @Test
    void anUnknownIdGetsTheGeneralHeading() {
        assertThat(heading("<b>")).isEqualTo("Problems");
    }
}
