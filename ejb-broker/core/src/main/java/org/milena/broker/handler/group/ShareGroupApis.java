package org.milena.broker.handler.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.ShareGroupService;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.metadata.MetadataImage;

/** Registers the share group APIs that the group coordinator serves, and holds what their handlers have in common. */
public final class ShareGroupApis {

    /** Finds the log start offsets and high watermarks of partitions, whichever broker leads them. */
    @FunctionalInterface
    public interface LogBounds {

        /** Does not block. The result omits the partitions whose leader is not available. */
        CompletableFuture<Map<TopicPartition, Readable>> of(Collection<TopicPartition> partitions);
    }

    private static final int MAX_MESSAGE_LENGTH = 4_000;

    private ShareGroupApis() {
    }

    public static void register(ApiRegistry registry, ShareGroupService groups, Supplier<MetadataImage> metadata, FeatureGate features,
                                LogBounds logBounds) {
        registry.register(new ShareGroupHeartbeatHandler(groups, features).api())
                .register(new ShareGroupDescribeHandler(groups).api())
                .register(new DescribeShareGroupOffsetsHandler(groups, metadata, logBounds).api())
                .register(new AlterShareGroupOffsetsHandler(groups, features).api())
                .register(new DeleteShareGroupOffsetsHandler(groups).api());
    }

    /** For the requests that create a share group. A broker of an earlier release would lose the group when it became its coordinator. */
    static <T> CompletableFuture<T> ifSupported(FeatureGate features, Supplier<CompletableFuture<T>> operation) {
        try {
            features.require(Feature.SHARE_GROUPS, "Using share groups");
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
        return operation.get();
    }

    /** The results in the order of the entries, as a mutable list. */
    static <E, T> CompletableFuture<List<T>> each(List<E> entries, Function<E, CompletableFuture<T>> operation) {
        List<CompletableFuture<T>> results = entries.stream().map(operation).toList();
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(done -> new ArrayList<>(results.stream().map(CompletableFuture::join).toList()));
    }

    /** Always has a message. One that quotes an overlong group or member id is replaced, because it might not fit into the response. */
    static ApiError error(Throwable failure) {
        Throwable cause = Errors.maybeUnwrapException(failure);
        Errors error = Errors.forException(cause);
        String message = cause instanceof ApiException ? cause.getMessage() : null;
        return new ApiError(error, message == null || message.length() > MAX_MESSAGE_LENGTH ? error.message() : message);
    }
}
