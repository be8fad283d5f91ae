package org.milena.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.milena.tests.architecture.Rule.in;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.function.UnaryOperator;

/** The rules against cycles between packages, and the cycles that they allow. */
final class CycleRules {

    private static final String BROKER = "org.milena.broker.";

    private CycleRules() {
    }

    static List<Rule> all() {
        ArchRule packages = classes().that(in("org.milena.."))
                .should(new PackageCycles("form no cycle between packages", UnaryOperator.identity(), CycleRules::isExempt));
        ArchRule brokerTrees = classes().that(in("~broker.*.."))
                .should(new PackageCycles("form no cycle between packages, each with its subpackages", CycleRules::withoutSubpackage,
                        (origin, targetPackage) -> false));
        return List.of(
                new Rule(packages, "~web.rest.A > ~web.rest.view.B, ~web.rest.view.B > ~web.rest.A"),
                new Rule(packages, "~broker.log.A # ~broker.log.clean.B, ~broker.log.clean.B > ~broker.log.A"),
                new Rule(packages, "~protocol.jms.A imports ~protocol.B, ~protocol.B > ~protocol.jms.A"),
                new Rule(packages, "~broker.api.A @ ~broker.api.operation.B, ~broker.api.operation.B > ~broker.api.A"),
                new Rule(brokerTrees, "~broker.log.clean.A # ~broker.group.B, ~broker.group.B > ~broker.log.C, ~broker.log.C > a.D"));
    }

    private static boolean isExempt(JavaClass origin, String targetPackage) {
        return isReleasedApiCycle(origin, targetPackage) || isGroupCoordinatorCycle(origin, targetPackage);
    }

    /** Both directions are in released signatures: {@code TopicRestores} takes a {@code Caller}, and operations take a {@code WaitingBranch}. */
    private static boolean isReleasedApiCycle(JavaClass origin, String targetPackage) {
        return origin.getName().equals(BROKER + "api.TopicRestores") && targetPackage.equals(BROKER + "api.operation");
    }

    /**
     * The package {@code group} holds both the shard, which calls the protocols in the subpackages, and the types that they share, such as
     * {@code Group} and {@code ShardContext}. No API forces this cycle: it ends when the shared types get a package of their own.
     */
    private static boolean isGroupCoordinatorCycle(JavaClass origin, String targetPackage) {
        return origin.getPackageName().startsWith(BROKER + "group.") && targetPackage.equals(BROKER + "group");
    }

    private static String withoutSubpackage(String packageName) {
        int end = packageName.startsWith(BROKER) ? packageName.indexOf('.', BROKER.length()) : -1;
        return end < 0 ? packageName : packageName.substring(0, end);
    }
}
