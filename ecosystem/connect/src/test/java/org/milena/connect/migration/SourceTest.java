package org.milena.connect.migration;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Credentials that the chosen security protocol would not use are refused, not ignored. */
class SourceTest {

    @Test
    void aLoginNeedsSasl() {
        Source source = new Source("kafka1:9092", "SSL", null, "mirror", "secret", null, null, null, null, null, null);
        assertThatThrownBy(source::clientProperties).isInstanceOf(MigrationException.class).hasMessageContaining("SASL_SSL or SASL_PLAINTEXT");
    }

    @Test
    void certificatesNeedTls() {
        Source source = new Source("kafka1:9092", null, null, null, null, "-----BEGIN CERTIFICATE-----", null, null, null, null, null);
        assertThatThrownBy(source::clientProperties).isInstanceOf(MigrationException.class).hasMessageContaining("SSL or SASL_SSL");
    }
}
