package org.milena.client.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.nio.channels.Selector;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordHeader;
import org.milena.connector.RecordMetadata;

/** What the client must not know, so that adapter, console and broker can all use it. */
class WallsTest {

    private final JavaClasses product = new ClassFileImporter().withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("org.milena.client");

    @Test
    void noServerIsKnown() {
        noClasses().should().dependOnClassesThat().resideInAnyPackage("jakarta..", "javax.naming..", "io.netty..").check(product);
    }

    @Test
    void ofMilenaOnlyTheProtocolAndTheRecordsOfTheConnectorsApi() {
        Set<String> records = Set.of(OutboundRecord.class.getName(), RecordHeader.class.getName(), RecordMetadata.class.getName());
        noClasses().should().dependOnClassesThat(DescribedPredicate.describe("are Milena's, but neither the client's nor one of " + records, type -> {
            String name = type.getBaseComponentType().getName();
            return name.startsWith("org.milena.") && !name.startsWith("org.milena.client.")
                    && !name.startsWith("org.milena.protocol.") && !records.contains(name);
        })).check(product);
    }

    @Test
    void ofKafkaOnlyItsProtocol() {
        noClasses().should().dependOnClassesThat().resideInAnyPackage("org.apache.kafka.clients..").check(product);
    }

    /** A selector that calls us is compiled with our code in it, and any thread of the server that waits in a selector runs that code. */
    @Test
    void noSelectorCallsUs() {
        noClasses().should().callMethodWhere(DescribedPredicate.describe("gives a selector something to call",
                call -> call.getTargetOwner().isAssignableTo(Selector.class) && call.getTarget().getRawParameterTypes().stream()
                        .anyMatch(p -> p.isEquivalentTo(Consumer.class)))).check(product);
    }
}
