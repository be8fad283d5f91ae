package org.milena.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.PackageMatchers;
import com.tngtech.archunit.lang.ArchRule;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A dependency rule. In all names of packages and classes, {@code ~} stands for {@code org.milena.}.
 *
 * @param counterexample classes that violate the rule, in the notation of {@link Counterexample}
 */
record Rule(ArchRule check, String counterexample) {

    static Rule forbid(DescribedPredicate<JavaClass> origins, DescribedPredicate<JavaClass> targets, String counterexample) {
        return new Rule(noClasses().that(origins).should().dependOnClassesThat(targets), counterexample);
    }

    /** The origins may use each other, the JDK and the allowed packages. */
    static Rule only(String origins, String allowed, String counterexample) {
        return forbid(in(origins), DescribedPredicate.not(in(origins + " java.. javax.. " + allowed)), counterexample);
    }

    /** Of Milena's classes, the origins may use each other, the common module and the allowed packages. */
    static Rule ofMilenaOnly(String origins, String allowed, String counterexample) {
        return forbid(in(origins), in("org.milena..").and(DescribedPredicate.not(in(origins + " ~common.. " + allowed))), counterexample);
    }

    static Rule forbidCalls(DescribedPredicate<JavaClass> origins, String description, Predicate<JavaCall<?>> calls, String counterexample) {
        return new Rule(noClasses().that(origins).should().callCodeUnitWhere(describe(description, calls)), counterexample);
    }

    /** Takes ArchUnit's package patterns, separated by spaces, and matches each package only once. */
    static DescribedPredicate<JavaClass> in(String packages) {
        PackageMatchers matchers = PackageMatchers.of(expand(packages).split(" "));
        Map<String, Boolean> known = new HashMap<>();
        return describe("are in " + expand(packages), type -> known.computeIfAbsent(type.getPackageName(), matchers::test));
    }

    static DescribedPredicate<JavaClass> named(String classes) {
        Set<String> names = Set.of(expand(classes).split(" "));
        return describe("are one of " + expand(classes), type -> names.contains(type.getBaseComponentType().getName()));
    }

    /** The JDK's classes are not imported, so their supertypes come from reflection. */
    static boolean isA(JavaClass type, Class<?> jdkType) {
        return Stream.concat(type.getClassHierarchy().stream(), type.getAllRawInterfaces().stream())
                .anyMatch(each -> each.getName().startsWith("java.") && jdkType.isAssignableFrom(each.reflect()));
    }

    static String expand(String names) {
        return names.replace("~", "org.milena.");
    }

    @Override
    public String toString() {
        return check.getDescription();
    }
}
