package org.milena.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.testing.Modules;

/** Checks the rules of docs/architecture.md on the compiled classes of every module of the archives. */
class DependencyRulesIT {

    private static final Path CHECKOUT = Path.of(System.getProperty("milena.test.checkout", "../.."));
    private static final Set<String> EXCLUDED = Set.of("arquillian-tests", "deploy", "ejb-broker/test-fixtures", "ejb-broker/in-memory");

    private static JavaClasses product;

    @BeforeAll
    static void importAllModules() throws IOException {
        List<Path> classes = Modules.below(CHECKOUT).stream().filter(module -> Files.isDirectory(module.resolve("src/main/java")))
                .filter(module -> EXCLUDED.stream().noneMatch(CHECKOUT.relativize(module)::startsWith))
                .map(module -> module.resolve("target/classes")).toList();
        assertThat(classes).allSatisfy(directory -> assertThat(directory).isNotEmptyDirectory());
        product = new ClassFileImporter().importPaths(classes);
    }

    @AfterAll
    static void releaseClasses() {
        product = null;
    }

    static Stream<Rule> rules() {
        return Stream.of(BrokerRules.core(), BrokerRules.simulation(), BrokerRules.beans(), CycleRules.all(), ModuleRules.libraries(),
                ModuleRules.clients(), ModuleRules.persistence(), ModuleRules.console(), ModuleRules.ecosystem()).flatMap(List::stream);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void theProductKeepsTheRule(Rule rule) {
        rule.check().check(product);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void theRuleDetectsAViolation(Rule rule, @TempDir Path directory) throws IOException {
        assertThat(rule.check().evaluate(Counterexample.generate(rule.counterexample(), directory)).hasViolation()).as(rule.toString()).isTrue();
    }
}
