package org.milena.sql.engine.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.flink.cep.operator.CepOperator;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.streaming.api.transformations.OneInputTransformation;
import org.apache.flink.table.planner.delegation.PlannerBase;
import org.apache.flink.table.runtime.operators.rank.AbstractTopNFunction;
import org.junit.jupiter.api.Test;

/** Compares the lists of corrections and of private fields in the manual with the engine's sources and with Flink's classes. */
class WorkaroundListTest {
    private static final Path PAGE = Path.of("../../docs/internals/sql.md");
    private static final Pattern NAME = Pattern.compile("`([\\w.$]+)`");
    private static final Pattern PHASE = Pattern.compile("optimizer\\.add(?:First|Last|Before)\\([^\"]*\"(\\w+)\"");
    private static final Pattern SYNTAX_CHECK = Pattern.compile("(?s)(?:class|record) (\\w+)[^{]* implements PlanStep.*void checkParsed");
    private static final Pattern FIELD = Pattern.compile("(?:\\bFields\\.(?:<.*?>)?[gs]et|slot\\.name\\(\\)\\.equals)\\([^\";]*\"(\\w+)\"");
    /** The field that is read from the value of another one. */
    private static final Pattern OUTER_FIELD = Pattern.compile("\\bFields\\.get\\(Fields\\.get\\([^)]*\\), \"(\\w+)\"");
    private static final Pattern REFLECTION = Pattern.compile("[sS]etAccessible|privateLookupIn|FieldUtils");
    /** One class from each jar that has listed classes. */
    private static final List<Class<?>> JARS = List.of(PlannerBase.class, AbstractTopNFunction.class, OneInputTransformation.class, CepOperator.class,
            KafkaSink.class);

    @Test
    void listsEveryCorrectionWithATestOfItsFault() throws IOException {
        Set<String> inCode = new TreeSet<>(Set.of("top_sizes"));
        Rules.REPLACEMENTS.forEach(rule -> inCode.add(rule.name()));
        sources().values().forEach(source -> Stream.of(PHASE, SYNTAX_CHECK).forEach(pattern -> inCode.addAll(find(pattern, source))));
        // This phase changes nothing.
        inCode.remove("explanation");
        assertThat(rows("Corrections").stream().flatMap(cells -> find(NAME, cells[1]).stream())).as("the corrections in %s", PAGE)
                .containsExactlyInAnyOrderElementsOf(inCode);
        assertThat(FlinkFaultsTest.Fault.all().stream().flatMap(fault -> fault.corrections().stream())).as("the corrections in faults.txt")
                .hasSameElementsAs(inCode);
    }

    @Test
    void listsEveryPrivateField() throws IOException {
        Set<String> inCode = new TreeSet<>();
        sources().forEach((reader, source) -> Stream.of(FIELD, OUTER_FIELD)
                .forEach(pattern -> find(pattern, source).forEach(field -> inCode.add(reader + " " + field))));
        Set<String> listed = new TreeSet<>();
        for (String[] cells : rows("Private fields")) {
            find(NAME, cells[1]).forEach(reader -> find(NAME, cells[3]).forEach(field -> listed.add(reader + " " + field)));
        }
        assertThat(listed).as("the fields in %s", PAGE).hasSameElementsAs(inCode);
        assertThat(sources().entrySet().stream().filter(source -> REFLECTION.matcher(source.getValue()).find()).map(Map.Entry::getKey))
                .as("the classes that use reflection directly").containsExactlyInAnyOrder("Fields", "OperatorFields", "KafkaWriters");
    }

    @Test
    void flinkHasEveryListedField() throws Exception {
        List<String> classFiles = new ArrayList<>();
        for (Class<?> anchor : JARS) {
            try (JarFile jar = new JarFile(Path.of(anchor.getProtectionDomain().getCodeSource().getLocation().toURI()).toFile())) {
                jar.stream().forEach(entry -> classFiles.add(entry.getName()));
            }
        }
        for (String[] cells : rows("Private fields")) {
            for (String owner : find(NAME, cells[2])) {
                String suffix = "/" + owner.replace('.', '/') + ".class";
                List<String> matches = classFiles.stream().filter(file -> file.endsWith(suffix)).toList();
                assertThat(matches).as("the class %s", owner).hasSize(1);
                Class<?> type = Class.forName(matches.get(0).replaceFirst("\\.class$", "").replace('/', '.'), false, getClass().getClassLoader());
                assertThat(FieldUtils.getAllFieldsList(type)).map(field -> field.getName()).as(owner).containsAll(find(NAME, cells[3]));
            }
        }
    }

    /** Returns the cells of the table under a heading. The first cell of a row has the index 1. */
    private static List<String[]> rows(String heading) throws IOException {
        return Files.readAllLines(PAGE).stream().dropWhile(line -> !line.equals("### " + heading)).skip(1).takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| `")).map(line -> line.split("\\|")).toList();
    }

    /** Returns the engine's sources by the names of their classes. */
    private static Map<String, String> sources() throws IOException {
        Map<String, String> sources = new HashMap<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.merge(file.getFileName().toString().replace(".java", ""), Files.readString(file), String::concat);
            }
        }
        return sources;
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
