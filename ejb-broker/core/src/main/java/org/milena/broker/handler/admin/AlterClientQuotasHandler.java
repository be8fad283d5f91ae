package org.milena.broker.handler.admin;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaOperations.Quota;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.cluster.Feature;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.channel.ControllerRequests;
import org.milena.broker.controller.config.QuotaAlteration;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.handler.audit.Results;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.StoredQuotas;

/** AlterClientQuotas (key 49, KIP-546). */
final class AlterClientQuotasHandler implements RequestHandler<AlterClientQuotasRequestData> {

    private final TopicAdministration administration;

    AlterClientQuotasHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<AlterClientQuotasRequestData, AlterClientQuotasResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.ALTER_CLIENT_QUOTAS, 0, 1),
                Routing.controller(administration.controller(), request -> ControllerRequests.MAX_WAIT_MS,
                        request -> administration.features().require(Feature.SECURITY, "Setting quotas")),
                AccessRule.onCluster(Operation.ALTER_SECURITY_CONFIGS),
                ResponseFilter.none(),
                Audit.always(AlterClientQuotasHandler::changes, AlterClientQuotasHandler::results),
                Throttling.REQUEST,
                this);
    }

    private static void changes(AlterClientQuotasRequestData request, Changes changes) {
        if (request.validateOnly()) {
            return;
        }
        for (EntryData entry : request.entries()) {
            Entity entity = QuotaAlteration.entity(entry);
            String after = audited(entry).map(op -> describe(op.key(), op.remove() ? null : op.value())).collect(Collectors.joining(", "));
            changes.add(describe(entity), new RequestedChange(": " + after, "", after, null, null), former ->
                    before(former.metadata().get(), entity, entry));
        }
    }

    /** Bounded, because a request is audited before it is authorized. An entry with more operations on these keys is invalid. */
    private static Stream<OpData> audited(EntryData entry) {
        return entry.ops().stream().filter(op -> QuotaType.forKey(op.key()).isPresent()).limit(QuotaType.values().length);
    }

    private static String before(MetadataImage image, Entity entity, EntryData entry) {
        Quota quota = image.get(MetadataKinds.CLIENT_QUOTAS).get(StoredQuotas.key(entity));
        return quota == null ? null : audited(entry)
                .map(op -> describe(op.key(), QuotaType.forKey(op.key()).map(quota.limits()::get).orElse(null))).collect(Collectors.joining(", "));
    }

    private static void results(AlterClientQuotasResponseData response, Results results) {
        for (AlterClientQuotasResponseData.EntryData entry : response.entries()) {
            Map<String, String> names = new HashMap<>();
            entry.entity().forEach(part -> names.put(part.entityType(), QuotaAlteration.canonicalName(part.entityType(), part.entityName())));
            results.add(describe(new Entity(names)), entry.errorCode());
        }
    }

    /** Different entities have different descriptions, whatever their names contain. */
    private static String describe(Entity entity) {
        return entity.names().entrySet().stream().map(part -> part.getValue() == null ? "default " + part.getKey()
                : part.getKey() + " '" + part.getValue().replace("'", "''") + "'").collect(Collectors.joining(" of ", "quota of ", ""));
    }

    private static String describe(String key, Double limit) {
        return key + "=" + (limit == null ? "unlimited"
                : Double.isFinite(limit) ? BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString() : limit.toString());
    }

    @Override
    public void handle(RequestContext context, AlterClientQuotasRequestData request) {
        Replies.reply(context, administration.alterClientQuotas(request));
    }
}
