package org.milena.connector.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URI;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.junit.jupiter.api.Test;

/** Which classes Avro loads while a bean is deployed, and afterwards. */
class AvroTrustTest {

    private static final Schema TREE = SchemaBuilder.record(Tree.class.getCanonicalName()).fields()
            .name("children").type().array().items().type(Tree.class.getCanonicalName()).noDefault()
            .name("color").type().optional().enumeration(Color.class.getCanonicalName()).symbols("RED")
            .name("links").type().map().prop("java-key-class", Locale.class.getName()).values()
            .stringBuilder().prop("java-class", URI.class.getName()).endString().noDefault().endRecord();

    private final Library avro = new Library(getClass().getClassLoader());
    private final Class<?> validator = avro.type("org.apache.avro.util.ClassSecurityValidator");

    static class Tree {
    }

    static class Neighbor {
    }

    enum Color { RED }

    private Stream<Class<?>> accepted() {
        return Stream.<Class<?>>of(Tree.class, Color.class, URI.class, Locale.class, Neighbor.class, File.class, String.class).filter(type -> {
            try {
                avro.call(validator, "validate", type);
                return true;
            } catch (IllegalArgumentException e) {
                assertThat(e).hasCauseInstanceOf(SecurityException.class);
                return false;
            }
        });
    }

    @Test
    void onlyTheClassesOfTheSchemaAreTrustedUntilTheirLastGrantEnds() {
        Object before = avro.call(validator, "getGlobal");
        AvroTrust first = AvroTrust.grant(avro, Tree.class, TREE);
        assertThat(accepted()).containsExactly(Tree.class, Color.class, URI.class, Locale.class, String.class);

        AvroTrust second = AvroTrust.grant(avro, Color.class, TREE.getField("color").schema());
        first.close();
        assertThat(accepted()).containsExactly(Color.class, String.class);

        second.close();
        assertThat(avro.call(validator, "getGlobal")).isSameAs(before);
    }

    @Test
    void aPredicateThatTheApplicationSetsLaterRemains() {
        Object before = avro.call(validator, "getGlobal");
        AvroTrust trust = AvroTrust.grant(avro, Tree.class, TREE);
        avro.call(validator, "setGlobal", avro.call(avro.call(avro.call(validator, "builder"), "add", Neighbor.class), "build"));
        try {
            trust.close();
            assertThat(accepted()).containsExactly(Neighbor.class);
        } finally {
            avro.call(validator, "setGlobal", before);
        }
    }
}
