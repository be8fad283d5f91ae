package org.milena.tests.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Packs applications as Maven does for a project whose only dependency is milena-cdi. */
public final class StoreArchive {

    static final Class<?>[] CLASSES = {Store.class, Purchase.class, Payment.class, Ledger.class, Echo.class, StoreResource.class};

    private StoreArchive() {
    }

    /** The jars as they were built. */
    static List<Path> libraries() {
        List<Path> jars = Stream.of(System.getProperty("milena.test.cdi").split(",")).map(String::strip).map(Path::of).toList();
        if (!jars.stream().allMatch(Files::exists)) {
            throw new AssertionError("Not built: " + jars);
        }
        return jars;
    }

    public static WebArchive war(String name, Class<?>... classes) {
        WebArchive war = ShrinkWrap.create(WebArchive.class, name + ".war").addClasses(classes);
        libraries().forEach(jar -> war.addAsLibrary(jar.toFile()));
        return war;
    }

    /** @param config further lines of its MicroProfile Config */
    public static WebArchive store(String dataSource, String... config) {
        return war("store", CLASSES).addAsResource(new StringAsset("""
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                    <persistence-unit name="store">
                        <jta-data-source>%s</jta-data-source>
                        <shared-cache-mode>NONE</shared-cache-mode>
                        <properties><property name="jakarta.persistence.schema-generation.database.action" value="create"/></properties>
                    </persistence-unit>
                </persistence>
                """.formatted(dataSource)), "META-INF/persistence.xml").addAsResource(new StringAsset("""
                store.database=%s
                store.echo=store-echo
                milena.connector.listener.renamed.topic=store-numbers
                %s
                """.formatted(dataSource, String.join("\n", config))), "META-INF/microprofile-config.properties");
    }
}
