package org.milena.setup.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.setup.jms.Applications.archive;
import static org.milena.setup.jms.Applications.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real archives go through the scanner and the rules of both servers. */
class ApplicationRulesTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageListenerMovesAndAnotherBeanWithoutAnAdapterIsRefused(boolean payara) throws IOException {
        Findings findings = check(payara, Map.of("lib/base.jar", archive(Map.of("Base.class", Applications.Base.class)),
                "beans.jar", archive(Map.of("Orders.class", Applications.Orders.class, "Records.class", Applications.Records.class))));
        assertThat(text(findings)).contains("the bean Orders receives from Milena", "uses jakarta.jms");
        assertThat(findings.refusals()).contains("Records is no MessageListener", payara ? "<resource-adapter-mid>milena-connector<"
                : "<mdb:resource-adapter-name>milena-connector.rar<").doesNotContain("Orders");
    }

    @Test
    void eachServerReadsItsOwnDescriptorOfTheBeansModule() throws IOException {
        Map<String, Object> ear = Map.of("a.jar", archive(Map.of("Records.class", Applications.Records.class, "META-INF/jboss-ejb3.xml", """
                <j xmlns:m="urn:resource-adapter-binding"><m:resource-adapter-binding><ejb-name>*</ejb-name>
                <m:resource-adapter-name>#milena-connector.rar</m:resource-adapter-name></m:resource-adapter-binding></j>""")),
                "b.war", archive(Map.of("WEB-INF/ejb-jar.xml", "<e><message-driven><ejb-name>Batches</ejb-name>"
                        + "<messaging-type>org.milena.connector.BatchListener</messaging-type></message-driven></e>",
                        "WEB-INF/glassfish-ejb-jar.xml", "<!DOCTYPE g SYSTEM 'missing.dtd'><g><ejb><ejb-name>Batches</ejb-name>"
                        + "<resource-adapter-mid>milena-connector</resource-adapter-mid></ejb></g>")));
        assertThat(text(check(false, ear))).contains("Records keeps its adapter #milena-connector", "Batches is no MessageListener");
        assertThat(text(check(true, ear))).contains("Batches keeps its adapter milena-connector", "Records is no MessageListener");
    }

    @Test
    void whatIsTiedToTheOldProviderIsRefused() throws IOException {
        assertThat(check(false, Map.of("Base.class", Applications.Base.class, "Tied.class", Applications.TiedToArtemis.class,
                "Elsewhere.class", Applications.Elsewhere.class)).refusals())
                .contains("Tied names the old provider's adapter activemq-ra", "Elsewhere has the address");
    }

    @Test
    void eachServerReadsOnlyItsOwnProvidersFiles() throws IOException {
        Map<String, Object> files = Map.of("META-INF/spring-jms.xml", "<beans", "WEB-INF/payara-resources.xml", "<r a='jmsra'/>",
                "META-INF/shop-jms.xml",
                "<messaging-deployment><jms-topic name='news'><entry name='/topic/news'/></jms-topic></messaging-deployment>");
        assertThat(text(check(false, files))).contains("/topic/news leads to Milena").doesNotContain("Refused");
        assertThat(text(check(true, files))).contains("payara-resources.xml defines resources").doesNotContain("news");
    }

    @Test
    void onPayaraADefinitionNeedsTheDescriptorThatTheRefusalPrints() throws IOException {
        Map<String, Object> portable = Map.of("WEB-INF/classes/D.class", Applications.Definitions.class);
        assertThat(text(check(false, portable))).contains("java:app/orders leads to Milena", "java:app/factory leads to Milena",
                "java:app/news keeps its adapter wmq").doesNotContain("Refused");

        String descriptors = check(true, portable).refusals().replaceAll("(?m)^.*ejb-jar.xml: ", "");
        assertThat(descriptors).contains("<jms-connection-factory><name>java:app/factory</name>", "<destination-name>orders</destination-name>");
        assertThat(text(check(true, Map.of("WEB-INF/classes/D.class", Applications.Definitions.class,
                "WEB-INF/web.xml", "<web-app>" + descriptors + "</web-app>"))))
                .contains("java:app/factory leads to Milena").doesNotContain("Refused");
    }

    private Findings check(boolean payara, Map<String, Object> entries) throws IOException {
        Findings findings = new Findings(true);
        Application application = ApplicationScanner.scan("shop", Files.write(directory.resolve("content"), archive(entries)));
        new ApplicationRules(payara, Set.of(payara ? "jmsra" : "activemq-ra")).check(application, findings);
        return findings;
    }
}
