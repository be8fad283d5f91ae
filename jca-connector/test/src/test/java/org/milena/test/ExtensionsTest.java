package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.milena.cdi.OutgoingRecord;

/** Which broker a class gets, and when it stops. */
class ExtensionsTest {

    private static final String SPRING_PROPERTY = "spring.kafka.bootstrap-servers";
    private static final List<TestBroker> OWN_BROKERS = new ArrayList<>();

    @AfterAll
    static void ownBrokersAreClosedAndThePropertiesRemoved() {
        assertThat(OWN_BROKERS).allSatisfy(broker -> assertThatThrownBy(broker::bootstrapServers).hasMessage("The test broker is closed"));
        assertThat(System.getProperty(SPRING_PROPERTY)).isNull();
    }

    private static void assertIsPublished(TestBroker broker) {
        assertThat(System.getProperty(SPRING_PROPERTY)).isEqualTo(broker.bootstrapServers());
        assertThat(System.getProperty("milena.connector.bootstrap.servers")).isEqualTo(broker.bootstrapServers());
    }

    @Test
    void mistakesAreExplained() {
        assertThatThrownBy(() -> MilenaTestExtension.parse("num.partitions")).hasMessageContaining("name=value");
        assertThatThrownBy(new TestBrokerExtension()::broker).hasMessageContaining("@RegisterExtension");
    }

    @Nested
    @MilenaTest
    class Shared {

        @AfterAll
        static void isPublishedAgainAfterANestedClass(TestBroker broker) {
            assertIsPublished(broker);
        }

        @Test
        void survivesClose(TestBroker broker) {
            broker.close();

            assertThat(broker).isSameAs(TestBroker.shared());
            assertIsPublished(broker);
        }

        @Nested
        @MilenaTest(configs = "num.partitions=3")
        class WithConfigs {

            @Test
            void hasItsOwnBroker(TestBroker broker) {
                OWN_BROKERS.add(broker);

                assertThat(broker.sender("orders").sendRecord(OutgoingRecord.of(null, "a").withPartition(2)).partition()).isEqualTo(2);
                assertIsPublished(broker);
            }

            @Nested
            class WithoutAnnotation {

                @Test
                void hasTheBrokerOfTheEnclosingClass(TestBroker broker) {
                    assertThat(broker).isNotSameAs(TestBroker.shared());
                    assertIsPublished(broker);
                }
            }
        }
    }

    @Nested
    @MilenaTest(shared = false)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class OneInstance {

        private final String atConstruction = System.getProperty(SPRING_PROPERTY);

        @Test
        void theBrokerRunsBeforeTheInstanceIsCreated(TestBroker broker) {
            OWN_BROKERS.add(broker);

            assertThat(atConstruction).isEqualTo(broker.bootstrapServers());
        }
    }

    @Nested
    class RegisteredForTheClass {

        @RegisterExtension
        static final TestBrokerExtension MILENA = new TestBrokerExtension(Map.of("auto.create.topics.enable", "false"));

        @AfterAll
        static void outlivesTheTests() {
            assertIsPublished(MILENA.broker());
        }

        @Test
        void hasTheConfigs() {
            OWN_BROKERS.add(MILENA.broker());

            assertThatThrownBy(() -> MILENA.broker().send("missing", null, "a")).hasMessageContaining("missing");
        }
    }

    @Nested
    class RegisteredForEachTest {

        @RegisterExtension
        final TestBrokerExtension milena = new TestBrokerExtension();

        @RepeatedTest(2)
        void startsEmpty() {
            OWN_BROKERS.add(milena.broker());

            assertThat(milena.broker().send("orders", null, "a").offset()).isZero();
        }
    }
}
