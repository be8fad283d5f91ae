package org.milena.tests.payloads;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.milena.connector.DeadLetter;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;
import org.milena.tests.store.StoreClient;

/** Senders, listeners and a message-driven bean convert their records with the mappers and the serializer of their WAR. */
class PayloadsIT {

    private static AppServer server;
    private static StoreClient client;

    @BeforeAll
    static void deploy() throws Exception {
        server = Servers.SHARED.withMilena();
        server.deploy(Servers.RAR);
        Servers.deploy(server, application());
        client = new StoreClient(server, server.bootstrap());
    }

    @AfterAll
    static void undeploy() throws Exception {
        if (client != null) {
            client.close();
        }
        Servers.SHARED.withMilena();
    }

    private static WebArchive application() throws URISyntaxException {
        WebArchive war = ShrinkWrap.create(WebArchive.class, "payloads.war")
                .addClasses(Customer.class, Customers.class, CustomerBean.class, Mappers.class, TaggingSerializer.class)
                .addAsResource(new StringAsset("milena.connector.sender.byJackson.jsonMapper=jackson"), "META-INF/microprofile-config.properties")
                .setManifest(new StringAsset("Manifest-Version: 1.0\nDependencies: deployment.milena-connector.rar\n"))
                .addAsWebInfResource(new StringAsset("""
                        <glassfish-ejb-jar><enterprise-beans><ejb>
                            <ejb-name>CustomerBean</ejb-name>
                            <mdb-resource-adapter><resource-adapter-mid>milena-connector</resource-adapter-mid></mdb-resource-adapter>
                        </ejb></enterprise-beans></glassfish-ejb-jar>
                        """), "glassfish-ejb-jar.xml");
        for (String jar : System.getProperty("milena.test.cdi").split(",")) {
            war.addAsLibrary(Path.of(jar.strip()).toFile());
        }
        for (Class<?> library : List.of(ObjectMapper.class, JsonFactory.class, JsonIgnore.class)) {
            war.addAsLibrary(Path.of(library.getProtectionDomain().getCodeSource().getLocation().toURI()).toFile());
        }
        return war;
    }

    private static String header(ConsumerRecord<String, String> record, String name) {
        return new String(record.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    @Test
    void recordsAreConvertedAsTheApplicationChooses() throws Exception {
        String customer = "{\"id\":\"c-1\",\"home_town\":\"Köln\"}";
        client.send(new ProducerRecord<>("payloads-in", "c-1", customer));
        client.send(new ProducerRecord<>("payloads-in", "c-1", null));
        client.send(new ProducerRecord<>("payloads-dashes", "{\"home-town\":\"Bonn\"}"));

        List<String> expected = List.of(customer, "{\"home-town\":\"Köln\"}", "Optional[Customer[number=c-1, homeTown=Köln, card=null]]",
                "Optional.empty", "bean Köln", "bean tombstone", "from Bonn");
        assertThat(client.awaitRecords("payloads-out", expected)).filteredOn(record -> record.value().equals("Optional.empty")).singleElement()
                .satisfies(record -> assertThat(header(record, "tag")).isEqualTo("own"));
    }

    @Test
    void withoutAChoiceTheDeploymentWarnsAndARecordAtRiskFails() throws Exception {
        String missing = "{\"homeTown\":\"Bonn\"}";
        String disclosing = "{\"homeTown\":\"disclose\",\"at\":\"2026-12-31T10:00:00Z\"}";
        for (String value : List.of(missing, disclosing, "{\"homeTown\":\"Seoul\",\"at\":\"2026-12-31T19:00:00+09:00\"}")) {
            client.send(new ProducerRecord<>("payloads-visits", "k", value));
        }

        assertThat(client.awaitValues("payloads-out", List.of("2026-12-31T10:00:00Z"))).noneMatch(value -> value.contains("1234"));
        assertThat(client.awaitRecords("payloads-visits.DLT", List.of(missing, disclosing))).map(letter -> header(letter, DeadLetter.CAUSE_MESSAGE))
                .satisfiesExactly(cause -> assertThat(cause).contains("lacks at"), cause -> assertThat(cause).contains("publish card"));
        assertThat(server.log()).filteredOn(line -> line.contains("is written for Jackson")).singleElement().asString()
                .contains("Sender undecided", "jsonMapper=jackson");
    }
}
