package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Listings with more pages than a test could request, and listings that a server never ends. */
class S3ListingTest {

    private final S3Listing listing = new S3Listing("prefix/", "a/", Integer.MAX_VALUE);
    private int pages;

    /** @param token null for the last page */
    private static ListObjectsV2Response page(String token, String... keys) {
        return ListObjectsV2Response.builder().isTruncated(token != null).nextContinuationToken(token)
                .contents(Stream.of(keys).map(key -> S3Object.builder().key("prefix/" + key).build()).toList()).build();
    }

    private void list(IntFunction<ListObjectsV2Response> server) {
        while (listing.add(server.apply(pages))) {
            pages++;
        }
    }

    @Test
    void theMarkersOfDecadesHideNoKey() {
        list(number -> number < 50_000 ? page("token" + number) : page(null, "a/x"));
        assertThat(listing.keys()).containsExactly("a/x");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7})
    void aCycleOfTokensFailsSoon(int length) {
        assertThatThrownBy(() -> list(number -> number < 5 ? page("first" + number) : page("token" + number % length, "a/" + number % length)))
                .hasMessageContaining("cannot continue");
        assertThat(pages).isLessThan(30);
    }

    @Test
    void theSamePageWithEverNewTokensFails() {
        assertThatThrownBy(() -> list(number -> page("token" + number, "a/x"))).hasMessageContaining("does not end");
        assertThat(pages).isEqualTo(S3Listing.MAX_IDLE_PAGES);
        assertThat(listing.keys()).containsExactly("a/x");
    }
}
