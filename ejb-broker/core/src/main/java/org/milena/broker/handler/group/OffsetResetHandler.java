package org.milena.broker.handler.group;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.OffsetReset;
import org.milena.broker.handler.PrivateApi;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** The private request of operators that sets offsets of a group, all or none, and if wanted moves members that are at work. */
public final class OffsetResetHandler implements RequestHandler<StructMessage> {

    private static final System.Logger LOG = System.getLogger(OffsetResetHandler.class.getName());

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> metadata;

    private OffsetResetHandler(GroupCoordinator coordinator, Supplier<MetadataImage> metadata) {
        this.coordinator = coordinator;
        this.metadata = metadata;
    }

    static PrivateApi api(GroupCoordinator coordinator, Supplier<MetadataImage> metadata) {
        return new PrivateApi(PrivateApiKey.RESET_GROUP_OFFSETS,
                new OffsetResetHandler(coordinator, metadata));
    }

    @Override
    public void handle(RequestContext context, StructMessage message) {
        Struct request = message.struct();
        List<OffsetResetMessages.Entry> asked = OffsetResetMessages.offsets(request);
        OffsetReset reset;
        try {
            reset = new OffsetReset(group(request), OffsetResetMessages.members(request), places(asked));
        } catch (ApiException e) {
            reply(context, OffsetResetMessages.response(Errors.forException(e), e.getMessage()));
            return;
        }
        coordinator.resetOffsets(reset).handle((done, error) -> error == null ? OffsetResetMessages.response(done, asked)
                : failed(reset, Errors.maybeUnwrapException(error))).thenAccept(response -> reply(context, response));
    }

    private static Struct failed(OffsetReset reset, Throwable error) {
        Errors code = Errors.forException(error);
        if (!(error instanceof ApiException)) {
            LOG.log(Level.ERROR, "The offsets of group " + reset.groupId() + " could not be set", error);
        }
        return OffsetResetMessages.response(code, error instanceof ApiException ? error.getMessage() : code.message());
    }

    private static void reply(RequestContext context, Struct response) {
        context.reply(new StructMessage(PrivateApiKey.RESET_GROUP_OFFSETS, response));
    }

    private static String group(Struct request) {
        String group = OffsetResetMessages.group(request);
        if (group.isEmpty()) {
            throw Errors.INVALID_GROUP_ID.exception("A group needs a name");
        }
        return group;
    }

    private Map<TopicPartition, OffsetReset.Place> places(List<OffsetResetMessages.Entry> asked) {
        Map<TopicPartition, OffsetReset.Place> places = new HashMap<>();
        MetadataImage image = metadata.get();
        for (OffsetResetMessages.Entry entry : asked) {
            TopicPartition tp = entry.partition();
            TopicImage topic = image.topic(tp.topic());
            if (topic == null || tp.partition() < 0 || tp.partition() >= topic.partitions().size()) {
                throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("There is no partition " + tp);
            }
            if (entry.offset() < 0) {
                throw Errors.INVALID_REQUEST.exception("Offsets begin at 0, not at " + entry.offset() + " (partition " + tp + ")");
            }
            if (places.put(tp, new OffsetReset.Place(topic.id(), entry.offset())) != null) {
                throw Errors.INVALID_REQUEST.exception("Partition " + tp + " is named twice");
            }
        }
        if (places.isEmpty()) {
            throw Errors.INVALID_REQUEST.exception("No partition is named");
        }
        return places;
    }
}
