package org.milena.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Tests that the in-memory store, which the broker's tests use, fulfills the same contract as the databases. */
class InMemoryMetadataStoreTest extends SharedStoreContract {

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();

    @Override
    protected StoreConnection connect() {
        InMemoryMetadataStore another = store.forAnother();
        return new StoreConnection(another, another);
    }

    @Test
    void aSimulatedOutageAffectsOnlyOneBroker() {
        InMemoryMetadataStore other = store.forAnother();
        store.failWith(new IllegalStateException("database gone"));
        assertThatThrownBy(() -> store.changesSince(0)).hasMessage("database gone");
        assertThatThrownBy(store::secret).hasMessage("database gone");
        assertThat(other.changesSince(0).changes()).isZero();
        store.failWith(null);
        assertThat(store.secret()).isEqualTo(other.secret());
    }
}
