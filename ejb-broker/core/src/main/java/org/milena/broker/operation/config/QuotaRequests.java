package org.milena.broker.operation.config;

import static org.milena.protocol.schema.ThrottledClientSchemas.BROKER;
import static org.milena.protocol.schema.ThrottledClientSchemas.CLIENTS;
import static org.milena.protocol.schema.ThrottledClientSchemas.CLIENT_ID;
import static org.milena.protocol.schema.ThrottledClientSchemas.IP;
import static org.milena.protocol.schema.ThrottledClientSchemas.LIMIT;
import static org.milena.protocol.schema.ThrottledClientSchemas.QUOTA;
import static org.milena.protocol.schema.ThrottledClientSchemas.RATE;
import static org.milena.protocol.schema.ThrottledClientSchemas.RESPONSE;
import static org.milena.protocol.schema.ThrottledClientSchemas.THROTTLE_TIME_MS;
import static org.milena.protocol.schema.ThrottledClientSchemas.USER;

import java.util.Arrays;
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
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.protocol.PrivateApiKey;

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
                .thenCompose(authorized -> others.sendToAll(PrivateApiKey.LIST_THROTTLED_CLIENTS))
                .thenApply(responses -> Stream.concat(local.get().stream(), responses.stream().flatMap(QuotaRequests::clients))
                        .sorted(Comparator.comparingInt(ThrottledClient::throttleTimeMs).reversed()).toList()));
    }

    /** This broker's response to ListThrottledClients. */
    public Struct localResponse() {
        Struct response = new Struct(RESPONSE);
        return response.set(CLIENTS.name, local.get().stream().map(client -> response.instance(CLIENTS.name).set(BROKER.name, client.broker())
                .set(USER.name, client.user()).set(CLIENT_ID.name, client.clientId()).set(IP.name, client.ip()).set(QUOTA.name, client.type().key())
                .set(LIMIT.name, client.limit()).set(RATE.name, client.rate()).set(THROTTLE_TIME_MS.name, client.throttleTimeMs())).toArray());
    }

    /** Leaves out the quota types of a later release. */
    private static Stream<ThrottledClient> clients(Struct response) {
        return Arrays.stream(response.getArray(CLIENTS.name)).map(Struct.class::cast).flatMap(client ->
                QuotaType.forKey(client.getString(QUOTA.name)).stream().map(type -> new ThrottledClient(client.getInt(BROKER.name),
                        client.getString(USER.name), client.getString(CLIENT_ID.name), client.getString(IP.name), type,
                        (Double) client.get(LIMIT.name), (Double) client.get(RATE.name), client.getInt(THROTTLE_TIME_MS.name))));
    }
}
