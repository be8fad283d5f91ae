package org.milena.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.ResourceKind.Backup;
import org.milena.broker.metadata.ResourceKind.Codec;

/** A kind with its own key and value types needs nothing but its two codecs. */
class ResourceKindTest {

    private record Principal(String name) {
    }

    private static final Principal ALICE = new Principal("alice");
    private static final Principal BOB = new Principal("bob");

    private static final ResourceKind<Principal, Set<String>> GRANTS = new ResourceKind<>("grant", new Codec<>(Principal::name, Principal::new),
            new Codec<>(operations -> operations.stream().collect(Collectors.toMap(operation -> operation, operation -> "allow")), Map::keySet),
            Backup.NONE);

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private MetadataImage image = MetadataImages.empty("cluster");

    private void grant(Principal principal, String... operations) {
        image = GRANTS.write(store, image, principal, Set.of(operations), List.of());
    }

    private Map<Principal, Set<String>> stored() {
        return GRANTS.apply(MetadataImages.empty("cluster"), store.changesSince(0)).get(GRANTS);
    }

    @Test
    void aFollowerReadsWhatWasWritten() {
        grant(ALICE, "read", "write");
        grant(BOB, "read");
        grant(ALICE, "write");
        grant(BOB);

        assertThat(stored()).isEqualTo(image.get(GRANTS)).isEqualTo(Map.of(ALICE, Set.of("write")));
        assertThat(image.version()).isEqualTo(4);
    }

    @Test
    void aRollbackDoesNotBringBackWhatWasRevoked() {
        grant(ALICE, "read", "write");
        grant(BOB, "read");
        InMemoryMetadataStore backup = store.copy();
        grant(ALICE, "read");
        grant(BOB);
        store.goBackTo(backup);

        assertThat(GRANTS.writeBack(new WriteBack(store, image, true, Set.of()))).isEqualTo("Resources of type grant that were changed: 2.");

        assertThat(stored()).isEqualTo(Map.of(ALICE, Set.of("read")));
        assertThat(GRANTS.writeBack(new WriteBack(store, image, true, Set.of()))).as("a repetition").isEmpty();
    }

    @Test
    void aRequestedEntryIsWrittenEvenIfTheImageShowsNoDifference() {
        GRANTS.write(store, image, ALICE, Set.of("write"), List.of()); // The image is dropped, as after a commit whose outcome is unknown.

        GRANTS.write(store, image, ALICE, Set.of(), List.of("write"));

        assertThat(stored()).isEmpty();
    }

    @Test
    void otherChangesOfTheImageKeepTheResources() {
        grant(ALICE, "read");
        MetadataImage next = MetadataImages.withBrokers(MetadataImages.with(image, List.of()), 1, List.of());
        next = MetadataKinds.GROUP_CONFIGS.write(store, MetadataImages.withUnderway(next, Map.of(), Map.of()), "g", Map.of("k", "v"), List.of());

        assertThat(next.get(GRANTS)).isEqualTo(Map.of(ALICE, Set.of("read")));
    }
}
