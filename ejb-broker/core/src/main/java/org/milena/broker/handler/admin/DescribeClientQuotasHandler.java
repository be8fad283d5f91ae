package org.milena.broker.handler.admin;

import static org.apache.kafka.common.requests.DescribeClientQuotasRequest.MATCH_TYPE_DEFAULT;
import static org.apache.kafka.common.requests.DescribeClientQuotasRequest.MATCH_TYPE_EXACT;
import static org.apache.kafka.common.requests.DescribeClientQuotasRequest.MATCH_TYPE_SPECIFIED;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaOperations.Quota;
import org.milena.broker.authorizer.Operation;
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
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.StoredQuotas;

/** DescribeClientQuotas (key 48, KIP-546), served from this broker's image. */
final class DescribeClientQuotasHandler implements RequestHandler<DescribeClientQuotasRequestData> {

    private final MetadataCache cache;

    DescribeClientQuotasHandler(MetadataCache cache) {
        this.cache = cache;
    }

    Api<DescribeClientQuotasRequestData, DescribeClientQuotasResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 0, 1),
                Routing.anyBroker(),
                AccessRule.onCluster(Operation.DESCRIBE_CONFIGS),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, DescribeClientQuotasRequestData request) {
        Predicate<Map<String, String>> filter = filter(request);
        context.reply(new DescribeClientQuotasResponseData().setErrorMessage(null).setEntries(cache.image().get(MetadataKinds.CLIENT_QUOTAS).values()
                .stream().filter(quota -> filter.test(quota.entity().names())).map(DescribeClientQuotasHandler::entry).toList()));
    }

    private static Predicate<Map<String, String>> filter(DescribeClientQuotasRequestData request) {
        Map<String, Predicate<String>> byType = new HashMap<>();
        for (ComponentData component : request.components()) {
            String type = component.entityType();
            if (type.isEmpty()) {
                throw new InvalidRequestException("The entity type of a filter must not be empty");
            }
            if (!StoredQuotas.ENTITY_TYPES.contains(type)) {
                throw new UnsupportedVersionException("The filter has an unknown entity type. The types are " + StoredQuotas.ENTITY_TYPES);
            }
            if (byType.put(type, matcher(component)) != null) {
                throw new InvalidRequestException("The filter has the entity type " + type + " more than once");
            }
        }
        if (byType.containsKey(Entity.IP) && byType.size() > 1) {
            throw new InvalidRequestException("A filter cannot combine an IP address with a user or a client id");
        }
        return names -> (!request.strict() || names.size() == byType.size())
                && byType.entrySet().stream().allMatch(part -> names.containsKey(part.getKey()) && part.getValue().test(names.get(part.getKey())));
    }

    private static Predicate<String> matcher(ComponentData component) {
        String match = QuotaAlteration.canonicalName(component.entityType(), component.match());
        if ((component.matchType() == MATCH_TYPE_EXACT) == (match == null)) {
            throw new InvalidRequestException("A filter must have a name if it matches exactly, and none otherwise");
        }
        return switch (component.matchType()) {
            case MATCH_TYPE_EXACT, MATCH_TYPE_DEFAULT -> name -> Objects.equals(name, match);
            case MATCH_TYPE_SPECIFIED -> name -> true;
            default -> throw new InvalidRequestException("Unknown match type " + component.matchType());
        };
    }

    private static EntryData entry(Quota quota) {
        EntryData entry = new EntryData();
        quota.entity().names().forEach((type, name) -> entry.entity().add(new EntityData().setEntityType(type).setEntityName(name)));
        quota.limits().forEach((type, limit) -> entry.values().add(new ValueData().setKey(type.key()).setValue(limit)));
        return entry;
    }
}
