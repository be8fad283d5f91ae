package org.milena.web.rest.view;

import java.util.Optional;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;

/** The sizes and the upload lag of tiered partitions; see {@link Usage}. An unknown figure is null. */
public record TieredUsageView(Long localBytes, Long remoteBytes, Long totalBytes, Long uploadLagBytes, Long uploadLagSegments) {

    static TieredUsageView of(Usage usage) {
        return new TieredUsageView(ViewNumbers.orNull(usage.localBytes()), ViewNumbers.orNull(usage.remoteBytes()),
                ViewNumbers.orNull(usage.totalBytes()), ViewNumbers.orNull(usage.lagBytes()), ViewNumbers.orNull(usage.lagSegments()));
    }

    /** @param usage null for a topic without tiered storage */
    static Optional<TieredUsageView> ofTopic(Usage usage) {
        return Optional.ofNullable(usage).map(TieredUsageView::of);
    }
}
