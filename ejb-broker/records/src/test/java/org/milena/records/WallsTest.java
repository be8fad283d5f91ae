package org.milena.records;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The dependency rules that keep the library usable outside the console, and outside an application server. */
class WallsTest {

    private static final JavaClasses PRODUCT = new ClassFileImporter().withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("org.milena.records");

    @Test
    void dependsOnlyOnTheBrokersApiAndOnFormatLibraries() {
        classes().should().onlyDependOnClassesThat().resideInAnyPackage("java..", "org.milena.records..", "org.milena.broker.api..",
                "org.milena.broker.regex", "jakarta.json..", "org.apache.avro..", "dev.cel..", "com.google.common..", "com.google.re2j",
                "com.fasterxml.jackson..", "com.google.protobuf", "com.networknt.schema..", "com.squareup.wire..", "kotlin.ranges")
                .check(PRODUCT);
    }

    @Test
    void filteringDoesNotDependOnScanning() {
        noClasses().that().resideInAPackage("org.milena.records.filter").should().dependOnClassesThat().resideInAPackage("org.milena.records")
                .check(PRODUCT);
    }

    @Test
    void decodingDependsOnNeitherFilteringNorScanning() {
        noClasses().that().resideInAPackage("org.milena.records.content").should().dependOnClassesThat()
                .resideInAnyPackage("org.milena.records", "org.milena.records.filter", "dev.cel..").check(PRODUCT);
    }

    @Test
    void schemaFormatsDependOnNoOtherPackageOfTheLibrary() {
        noClasses().that().resideInAPackage("org.milena.records.schema").should().dependOnClassesThat()
                .resideInAnyPackage("org.milena.records", "org.milena.records.filter", "org.milena.records.content").check(PRODUCT);
    }
}
