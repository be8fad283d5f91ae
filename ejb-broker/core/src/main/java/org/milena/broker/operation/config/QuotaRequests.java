package org.milena.broker.operation.config;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.protocol.message.ListThrottledClientsRequestData;
import org.milena.protocol.message.ListThrottledClientsResponseData;
import org.milena.protocol.message.ListThrottledClientsResponseData.Throttle;

/** Quota operations as Kafka's requests, and the throttled clients of all brokers. */
public final class QuotaRequests implements QuotaOperations {

    private static final Comparator<Quota> BY_ENTITY = by(Entity.USER).thenComparing(by(Entity.CLIENT_ID)).thenComparing(by(Entity.IP));

    private final RequestRouter addresses;
    private final Supplier<List<ThrottledClient>> local;
    private final PeerStatistics others;

    public QuotaRequests(RequestRouter addresses, Supplier<List<ThrottledClient>> local, PeerStatistics others) {
        this.addresses = addresses;
        this.local = local;
        this.others = others;
    }

    /** Names first, then the default, then the entities without this type. */
    private static Comparator<Quota> by(String type) {
        return Comparator.<Quota, Boolean>comparing(quota -> !quota.entity().names().containsKey(type))
                .thenComparing(quota -> quota.entity().names().get(type), Comparator.nullsLast(Comparator.naturalOrder()));
    }

    @Override
    public CompletionStage<List<Quota>> list(Caller caller) {
        return Failures.wrap("The quotas could not be listed", () -> describe(caller, false));
    }

    /** @param strict a strict filter without components matches nothing */
    private CompletableFuture<List<Quota>> describe(Caller caller, boolean strict) {
        return addresses.send(caller, new DescribeClientQuotasRequestData().setStrict(strict), DescribeClientQuotasResponseData.class)
                .thenApply(response -> {
                    Failures.check(response.errorCode(), response.errorMessage());
                    return response.entries().stream().map(QuotaRequests::quota).sorted(BY_ENTITY).toList();
                });
    }

    private static Quota quota(DescribeClientQuotasResponseData.EntryData entry) {
        Map<String, String> names = new HashMap<>();
        entry.entity().forEach(part -> names.put(part.entityType(), part.entityName()));
        Map<QuotaType, Double> limits = new HashMap<>();
        entry.values().forEach(value -> limits.put(QuotaType.forKey(value.key()).orElseThrow(), value.value()));
        return new Quota(new Entity(names), limits);
    }

    @Override
    public CompletionStage<Void> alter(Caller caller, Entity entity, Map<QuotaType, Double> set, Set<QuotaType> remove) {
        return Failures.wrap("The quota could not be changed", () -> {
            EntryData entry = new EntryData();
            entity.names().forEach((type, name) -> entry.entity().add(new EntityData().setEntityType(sendable(type)).setEntityName(sendable(name))));
            set.forEach((type, limit) -> entry.ops().add(new OpData().setKey(type.key()).setValue(limit)));
            remove.forEach(type -> entry.ops().add(new OpData().setKey(type.key()).setRemove(true)));
            return addresses.send(caller, new AlterClientQuotasRequestData().setEntries(List.of(entry)), AlterClientQuotasResponseData.class)
                    .thenAccept(response -> response.entries().forEach(result -> Failures.check(result.errorCode(), result.errorMessage())));
        });
    }

    private static String sendable(String text) {
        if (text != null && Utils.utf8Length(text) > Short.MAX_VALUE) {
            throw new InvalidRequestException("A name must not be longer than " + Short.MAX_VALUE + " bytes");
        }
        return text;
    }

    /** Needs the right to describe quotas, which an empty DescribeClientQuotas request checks. */
    @Override
    public CompletionStage<List<ThrottledClient>> throttled(Caller caller) {
        return Failures.wrap("The throttled clients could not be listed", () -> describe(caller, true)
                .thenCompose(authorized -> others.sendToAll(new ListThrottledClientsRequestData(), 0, ListThrottledClientsResponseData.class))
                .thenApply(responses -> Stream.concat(local.get().stream(), responses.stream().flatMap(QuotaRequests::clients))
                        .sorted(Comparator.comparingInt(ThrottledClient::throttleTimeMs).reversed()).toList()));
    }

    /** This broker's response to ListThrottledClients. */
    public ListThrottledClientsResponseData localResponse() {
        return new ListThrottledClientsResponseData().setClients(local.get().stream().map(client -> new Throttle().setBroker(client.broker())
                .setUser(client.user()).setClientId(client.clientId()).setIp(client.ip()).setQuota(client.type().key())
                .setLimit(client.limit()).setRate(client.rate()).setThrottleTimeMs(client.throttleTimeMs())).toList());
    }

    /** Leaves out the quota types of a later release. */
    private static Stream<ThrottledClient> clients(ListThrottledClientsResponseData response) {
        return response.clients().stream().flatMap(client ->
                QuotaType.forKey(client.quota()).stream().map(type -> new ThrottledClient(client.broker(),
                        client.user(), client.clientId(), client.ip(), type,
                        client.limit(), client.rate(), client.throttleTimeMs())));
    }
}
