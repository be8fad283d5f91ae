package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.client.JmsCatalog.Use.RECEIVE;
import static org.milena.client.JmsCatalog.Use.SEND;
import static org.milena.client.JmsFixture.refused;

import java.nio.file.Path;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.protocol.jms.DestinationDefaults;
import org.milena.protocol.message.CatalogAction;
import org.milena.protocol.message.JmsCatalogRequestData;
import org.milena.protocol.message.JmsCatalogResponseData;

/** The address settings of a server that had Artemis become the configs of its destinations, as far as its principal could set them itself. */
class JmsAddressSettingsTest {

    private static final String STOCK = "#:dead-letter-address=jms.queue.DLQ,expiry-address=jms.queue.ExpiryQueue";
    private static final String TUNED = "#:max-delivery-attempts=3,redelivery-delay=500;" + STOCK;
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    @TempDir
    static Path dir;
    private static JmsFixture jms;

    @BeforeAll
    static void start() throws Exception {
        jms = new JmsFixture(dir, 1, "enforce");
    }

    @AfterAll
    static void stop() throws Exception {
        jms.close();
    }

    private static JmsCatalog catalog(String user, String settings) {
        return new JmsCatalog(jms.cluster(user, 0), 120_000, settings);
    }

    @ParameterizedTest
    @CsvSource({"#, a.b, true", "jms.queue.#, a.b, true", "jms.topic.#, a, false", "jms.queue.a.#, a, true", "jms.queue.a.#, a.b.c, true",
        "jms.queue.a.#, ab, false", "jms.queue.*, a, true", "jms.queue.*, a.b, false", "jms.*.a/b, a/b, true", "jms.queue.a.b, a-b, false"})
    void wildcardsStandForWords(String match, String queue, boolean applies) {
        assertThat(new JmsAddressSettings(match + ":max-delivery-attempts=3").of(true, queue).deliveryLimit()).isEqualTo(applies ? 3 : 0);
    }

    @Test
    void theFirstSettingThatHasAnAttributeCounts() {
        JmsAddressSettings settings = new JmsAddressSettings("jms.queue.a:redelivery-multiplier=2.0,dead-letter-address=jms.queue.a/dead;"
                + "jms.queue.b:max-redelivery-delay=200,expiry-address=;" + TUNED);
        assertThat(settings.of(true, "a")).isEqualTo(new DestinationDefaults("a--u002Fdead", "ExpiryQueue", 3, 500, 5_000));
        assertThat(settings.of(true, "b")).isEqualTo(new DestinationDefaults("DLQ", "", 3, 200, 200));
        assertThat(settings.of(false, "a")).isEqualTo(new DestinationDefaults("DLQ", "ExpiryQueue", 3, 500, 500));
    }

    @Test
    void theFirstReceiverOfAQueueOrSubscriptionAppliesThem() throws Exception {
        JmsCatalog root = catalog("root", TUNED);
        assertThat(root.resolve(true, "first", SEND).expiryTopic()).isEqualTo("ExpiryQueue");
        assertThat(jms.image().topic("ExpiryQueue")).isNotNull();
        jms.catalog("root").resolve(false, "news", SEND);
        for (JmsDestination each : new JmsDestination[] {root.resolve(true, "first", RECEIVE),
                root.subscribe(new JmsSubscription("news", null, "archive", true, true, null, false), "member")}) {
            assertThat(each).extracting(JmsDestination::deadLetterTopic, JmsDestination::expiryTopic, JmsDestination::deliveryLimit)
                    .containsExactly("DLQ", "ExpiryQueue", 3);
            assertThat(jms.image().groupConfigs().get(each.groupId())).containsEntry("milena.share.redelivery.backoff.ms", "500")
                    .containsEntry("milena.share.redelivery.backoff.max.ms", "500");
            assertThat(jms.image().topic(each.topic() + ".DLT")).isNull();
        }
    }

    @Test
    void theTargetsAreNotTheirOwnTargets() throws Exception {
        JmsCatalog root = catalog("root", "#:dead-letter-address=dead,expiry-address=expired");
        assertThat(root.resolve(true, "dead", RECEIVE).deadLetterTopic()).isEqualTo("dead.DLT");
        assertThat(jms.image().topic("dead").configs()).containsEntry("flush.messages", "1");
        assertThat(root.resolve(true, "expired", RECEIVE).expiryTopic()).isNull();
    }

    @Test
    void whatAnOperatorOrAnEarlierReceiverHasSetStays() throws Exception {
        jms.catalog("root").resolve(true, "earlier", RECEIVE);
        assertThat(catalog("root", TUNED).resolve(true, "earlier", RECEIVE)).isEqualTo(jms.catalog("root").resolve(true, "earlier", RECEIVE))
                .extracting(JmsDestination::deadLetterTopic, JmsDestination::expiryTopic).containsExactly("earlier.DLT", null);

        jms.catalog("root").resolve(true, "chosen", SEND);
        jms.set(ConfigResource.Type.GROUP, "chosen", "share.delivery.count.limit", "7");
        jms.set(ConfigResource.Type.TOPIC, "chosen", "milena.jms.expiry.topic", "late");
        assertThat(catalog("root", TUNED).resolve(true, "chosen", RECEIVE))
                .extracting(JmsDestination::deadLetterTopic, JmsDestination::expiryTopic, JmsDestination::deliveryLimit)
                .containsExactly("DLQ", "late", 7);
    }

    @Test
    void aReceiverNeedsTheRightsToSetTheConfigsItself() throws Exception {
        JmsCatalog shop = catalog("shop", STOCK);
        assertThat(shop.resolve(true, "shop.in", SEND).expiryTopic()).as("a sender that may not write there").isNull();
        refused(Errors.INVALID_CONFIG, "ALTER_CONFIGS on the group shop.in", () -> shop.resolve(true, "shop.in", RECEIVE));
        jms.allow("shop", ResourceType.GROUP, "shop", AclOperation.ALTER_CONFIGS);
        refused(Errors.INVALID_CONFIG, "WRITE on the topic DLQ", () -> shop.resolve(true, "shop.in", RECEIVE));
        jms.allow("shop", ResourceType.TOPIC, "DLQ", AclOperation.WRITE);
        refused(Errors.INVALID_CONFIG, "ALTER_CONFIGS on the topic shop.in", () -> shop.resolve(true, "shop.in", RECEIVE));
        jms.allow("shop", ResourceType.TOPIC, "shop", AclOperation.ALTER_CONFIGS);
        refused(Errors.INVALID_CONFIG, "WRITE on the topic ExpiryQueue", () -> shop.resolve(true, "shop.in", RECEIVE));
        assertThat(jms.image().groupConfigs().get("shop.in")).doesNotContainKey(DEAD_LETTER_TOPIC);

        jms.allow("shop", ResourceType.TOPIC, "ExpiryQueue", AclOperation.WRITE);
        assertThat(shop.resolve(true, "shop.in", RECEIVE).deadLetterTopic()).isEqualTo("DLQ");
    }

    @Test
    void aReceiverNeedsNoSuchRightIfAnOperatorHasSetTheDeadLetterTopic() throws Exception {
        jms.set(ConfigResource.Type.GROUP, "bank.in", DEAD_LETTER_TOPIC, "DLQ");
        assertThat(catalog("bank", STOCK).resolve(true, "bank.in", RECEIVE).deadLetterTopic()).isEqualTo("DLQ");
    }

    @Test
    void whatTheBrokerCannotApplyIsRefused() throws Exception {
        catalog("bank", TUNED).check();
        JmsCatalog many = catalog("root", "#:max-delivery-attempts=11");
        refused(Errors.INVALID_CONFIG, "group.share.max.delivery.count.limit", many::check);
        refused(Errors.INVALID_CONFIG, "group.share.max.delivery.count.limit", () -> many.resolve(true, "many", RECEIVE));
        refused(Errors.INVALID_CONFIG, "milena.jms.address.settings is invalid", () -> catalog("root", "#:attempts=3").resolve(true, "q", SEND));

        JmsCatalogRequestData reserved =
                new DestinationDefaults("_schemas", "", 0, 0, 0).addTo(CatalogAction.RECEIVE_FROM_QUEUE.request("reserved", ""));
        Deadline deadline = Deadline.after(120_000);
        BrokerConnection connection = jms.cluster("root", 0).any(deadline);
        JmsCatalogResponseData response = connection.send(connection.call(reserved, 1, JmsCatalogResponseData.class)).await(deadline);
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
    }
}
