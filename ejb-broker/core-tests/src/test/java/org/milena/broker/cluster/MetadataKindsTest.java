package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.config.ConfigChange.OpType;
import org.milena.broker.controller.AdminFixture;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataKind;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.MetadataStore.Changes;
import org.milena.broker.metadata.RemoteDeletions;
import org.milena.broker.metadata.ResourceKind;
import org.milena.broker.metadata.ResourceKind.Backup;
import org.milena.broker.metadata.Restore;
import org.milena.broker.metadata.TopicRestore;
import org.milena.broker.testing.TestAuthorizers;

/** Takes every declared kind of metadata through writes, followers, restarts and database rollbacks. A new kind fails until it has a sample. */
class MetadataKindsTest {

    private static final String FIRST = "50000";
    private static final String SECOND = "55000";

    /**
     * One entity of a kind, changed by the same requests that clients send.
     *
     * @param set  creates or updates the entity, or deletes it if the value is null
     * @param read returns null if the image does not have the entity
     */
    private record Sample(BiFunction<TopicAdministration, String, CompletableFuture<?>> set, Function<MetadataImage, String> read) {
    }

    private static final Map<MetadataKind, Sample> SAMPLES = Map.of(
            MetadataKinds.TOPICS, new Sample(MetadataKindsTest::setTopic,
                    image -> image.topic("orders") == null ? null : image.topic("orders").configs().getOrDefault("retention.ms", "none")),
            MetadataKinds.ACLS, new Sample(MetadataKindsTest::setAcl, image -> AclMetadata.of(image).filter(AclBindingFilter.ANY).stream()
                    .map(stored -> stored.acl().resourceName()).reduce(String::concat).orElse(null)),
            MetadataKinds.TOPIC_RESTORES, new Sample(MetadataKindsTest::setTopicRestore,
                    image -> TopicRestore.of(image, Uuid.ONE_UUID).map(TopicRestore::point).orElse(null)),
            MetadataKinds.CLIENT_QUOTAS, new Sample(MetadataKindsTest::setQuota, image -> image.get(MetadataKinds.CLIENT_QUOTAS).values().stream()
                    .map(quota -> String.valueOf(quota.limits().get(QuotaType.PRODUCER_BYTE_RATE).longValue())).findAny().orElse(null)),
            MetadataKinds.BROKER_CONFIGS, configSample(MetadataKinds.BROKER_CONFIGS, ConfigResource.Type.BROKER, "", "log.retention.ms"),
            MetadataKinds.GROUP_CONFIGS, configSample(MetadataKinds.GROUP_CONFIGS, ConfigResource.Type.GROUP, "g", "consumer.session.timeout.ms"),
            MetadataKinds.BACKUP, typedSample(MetadataKinds.BACKUP, BackupStatus.NONE::withProblem, BackupStatus::problem),
            MetadataKinds.RESTORE, typedSample(MetadataKinds.RESTORE, point -> new Restore(point, 1, Restore.Mode.TAKEN_OVER, 1, 1,
                    Set.of(new Uuid(1, 2)), Map.of(new Restore.Branch(3, (short) 4), true)), Restore::point),
            MetadataKinds.REMOTE_STORAGE, new Sample(MetadataKindsTest::setRemoteDeletion, image -> RemoteDeletions.of(image).stream()
                    .map(id -> String.valueOf(id.getLeastSignificantBits())).reduce(String::concat).orElse(null)));

    private SimCluster cluster;
    private Sample sample;

    /** Deletion marks must not survive their controller; see {@link DeletionAndPrepareTest}. */
    static List<MetadataKind> kinds() {
        return MetadataKinds.all().stream().filter(kind -> kind != MetadataKinds.DELETION_MARKS).toList();
    }

    static List<ResourceKind<?, ?>> resourceKinds() {
        return MetadataKinds.resources().stream().filter(kinds()::contains).toList();
    }

    @Test
    void everyConstantIsDeclaredWithATypeThatTheDatabaseCanStore() throws IllegalAccessException {
        for (Field constant : MetadataKinds.class.getFields()) {
            assertThat(MetadataKinds.all()).as(constant.getName()).contains((MetadataKind) constant.get(null));
        }
        assertThat(MetadataKinds.all()).extracting(MetadataKind::type).doesNotHaveDuplicates().doesNotContain("node", "incarnation", "import")
                .allSatisfy(type -> assertThat(type).as("the column resource_type").hasSizeBetween(1, 16));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void followersAndRestartedBrokersSeeCreationUpdateAndDeletion(MetadataKind kind) {
        startCluster(kind);
        set(FIRST);
        set(SECOND);
        SimNode follower = cluster.nodes.stream().filter(node -> node != controller()).findFirst().orElseThrow();
        follower.kill();
        follower.start();
        cluster.world.advance(2_000);
        assertEverywhere(SECOND);
        set(null);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void theControllerWritesBackWhatARollbackHasLost(MetadataKind kind) {
        startCluster(kind);
        setAndRollBack(FIRST);
        assertEverywhere(FIRST);
        setAndRollBack(SECOND);
        assertEverywhere(SECOND);
        setAndRollBack(null);
        assertEverywhere(kind == MetadataKinds.TOPICS ? SECOND : null); // Only a topic comes back: a broker never deletes records on a guess.
    }

    @ParameterizedTest
    @MethodSource("resourceKinds")
    void aFollowerWritesBackADeletionIfTheControllerFailsWithTheDatabase(ResourceKind<?, ?> kind) {
        startCluster(kind);
        set(FIRST);
        InMemoryMetadataStore backup = cluster.store.copy();
        set(null);
        controller().kill();
        cluster.store.goBackTo(backup);
        cluster.world.advance(10_000);
        assertEverywhere(null);
    }

    @ParameterizedTest
    @MethodSource("resourceKinds")
    void aDatabaseRestoredWhileTheBrokerWasDownIsCorrectedFromTheDeclaredBackup(ResourceKind<?, ?> kind, @TempDir Path directory) {
        sample = sampleOf(kind);
        AdminFixture broker = new AdminFixture(directory);
        for (String value : new String[] {FIRST, SECOND, null}) {
            InMemoryMetadataStore backup = broker.store.copy();
            String backedUp = sample.read.apply(broker.image());
            sample.set.apply(broker.admin, value).join();
            broker.start();
            assertThat(sample.read.apply(broker.image())).as("after a restart").isEqualTo(value);

            broker.store.goBackTo(backup);
            broker.start();
            assertThat(sample.read.apply(broker.image())).as("after a restore").isEqualTo(kind.backup() == Backup.LOG_DIRS ? value : backedUp);
        }
    }

    private static Sample sampleOf(MetadataKind kind) {
        assertThat(SAMPLES).as("Add a sample for the new kind").containsKey(kind);
        return SAMPLES.get(kind);
    }

    private void startCluster(MetadataKind kind) {
        sample = sampleOf(kind);
        cluster = new SimCluster(new Random(1), 3);
        cluster.world.advance(2_000);
        assertEverywhere(null);
    }

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    private void set(String value) {
        CompletableFuture<?> response = sample.set.apply(controller().topics, value);
        cluster.world.advance(2_000);
        assertThat(response).isCompleted();
        assertEverywhere(value);
    }

    private void setAndRollBack(String value) {
        InMemoryMetadataStore backup = cluster.store.copy();
        set(value);
        long epoch = cluster.store.view().controllerEpoch();
        cluster.store.goBackTo(backup);
        cluster.world.advance(5_000);
        assertThat(cluster.store.view().controllerEpoch()).as("the recovery has ended").isGreaterThan(epoch);
    }

    private void assertEverywhere(String value) {
        MetadataImage stored = MetadataImages.apply(MetadataImages.empty(""), cluster.store.changesSince(0), -1, List.of());
        assertThat(sample.read.apply(stored)).as("in the database").isEqualTo(value);
        assertThat(cluster.nodes).filteredOn(SimNode::isResponsive).hasSizeGreaterThan(1)
                .allSatisfy(node -> assertThat(sample.read.apply(node.image())).as("on broker %d", node.id).isEqualTo(value));
    }

    private static CompletableFuture<?> setTopic(TopicAdministration admin, String retention) {
        if (retention == null) {
            return admin.deleteTopics(new DeleteTopicsRequestData().setTopicNames(List.of("orders")).setTimeoutMs(10_000), (short) 5);
        }
        if (admin.image().topic("orders") != null) {
            return setConfig(admin, ConfigResource.Type.TOPIC, "orders", "retention.ms", retention);
        }
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(AdminFixture.topic("orders", 1, "retention.ms", retention));
        return admin.createTopics(request);
    }

    private static CompletableFuture<?> setAcl(TopicAdministration admin, String topic) {
        CompletableFuture<?> deleted = admin.acls().delete(List.of(AclBindingFilter.ANY));
        return topic == null ? deleted
                : admin.acls().create(List.of(Acl.allow("User:app", Acl.Operation.READ, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, topic)));
    }

    private static CompletableFuture<?> setQuota(TopicAdministration admin, String rate) {
        AlterClientQuotasRequestData.EntryData entry = new AlterClientQuotasRequestData.EntryData();
        entry.entity().add(new AlterClientQuotasRequestData.EntityData().setEntityType("user").setEntityName("CN=a/b"));
        entry.ops().add(new AlterClientQuotasRequestData.OpData().setKey("producer_byte_rate").setRemove(rate == null)
                .setValue(rate == null ? 0 : Double.parseDouble(rate)));
        return admin.alterClientQuotas(new AlterClientQuotasRequestData().setEntries(List.of(entry)));
    }

    /** No request changes this kind, so the sample does what the controller does. */
    private static CompletableFuture<?> setRemoteDeletion(TopicAdministration admin, String id) {
        AdminContext context = contextOf(admin);
        return CompletableFuture.runAsync(() -> {
            context.cache().publish(RemoteDeletions.remove(context.store(), context.image(), RemoteDeletions.of(context.image())));
            if (id != null) {
                context.cache().publish(RemoteDeletions.add(context.store(), context.image(), new Uuid(1, Long.parseLong(id))));
            }
        }, context.serial());
    }

    private static CompletableFuture<?> setTopicRestore(TopicAdministration admin, String point) {
        TopicRestore restore = point == null ? null : new TopicRestore("orders", point, 1, 2, TopicRestore.Stage.RECORDS, 1, "");
        return CompletableFuture.runAsync(() -> admin.updateRestore(Uuid.ONE_UUID, restore), contextOf(admin).serial());
    }

    private static AdminContext contextOf(TopicAdministration admin) {
        return (AdminContext) ReflectionSupport.tryToReadFieldValue(
                ReflectionSupport.findFields(TopicAdministration.class, field -> field.getType() == AdminContext.class,
                        HierarchyTraversalMode.TOP_DOWN).get(0), admin).getOrThrow(IllegalStateException::new);
    }

    /** For a kind that no request changes. */
    private static <V> Sample typedSample(ResourceKind<String, V> kind, Function<String, V> create, Function<V, String> read) {
        return new Sample((admin, value) -> {
            AdminContext context = contextOf(admin);
            return CompletableFuture.runAsync(() -> context.cache().publish(value == null ? without(kind, context)
                    : kind.write(context.store(), context.image(), "sample", create.apply(value), Set.of())), context.serial());
        }, image -> image.get(kind).values().stream().map(read).findAny().orElse(null));
    }

    private static MetadataImage without(ResourceKind<String, ?> kind, AdminContext context) {
        Map<String, String> removals = new HashMap<>(kind.encode(context.image()).getOrDefault("sample", Map.of()));
        removals.replaceAll((name, value) -> null);
        context.store().alterConfigs(kind.type(), "sample", removals);
        return kind.apply(context.image(), new Changes(0, false, List.of(), Set.of(), Map.of(), Set.of()));
    }

    private static Sample configSample(ResourceKind<String, Map<String, String>> kind, ConfigResource.Type type, String name, String key) {
        return new Sample((admin, value) -> setConfig(admin, type, name, key, value),
                image -> image.get(kind).containsKey(name) ? image.get(kind).get(name).getOrDefault(key, "none") : null);
    }

    private static CompletableFuture<?> setConfig(TopicAdministration admin, ConfigResource.Type type, String name, String key, String value) {
        AlterConfigsResource resource = new AlterConfigsResource().setResourceType(type.id()).setResourceName(name);
        resource.configs().add(new AlterableConfig().setName(key).setValue(value)
                .setConfigOperation((value == null ? OpType.DELETE : OpType.SET).id()));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return admin.incrementalAlterConfigs(request, TestAuthorizers.UNRESTRICTED);
    }
}
