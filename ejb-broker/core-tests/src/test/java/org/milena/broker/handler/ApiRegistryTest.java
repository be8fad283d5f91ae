package org.milena.broker.handler;

import static org.apache.kafka.common.protocol.Errors.GROUP_AUTHORIZATION_FAILED;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.OPERATION_NOT_ATTEMPTED;
import static org.apache.kafka.common.protocol.Errors.REQUEST_TIMED_OUT;
import static org.apache.kafka.common.protocol.Errors.TOPIC_AUTHORIZATION_FAILED;
import static org.apache.kafka.common.protocol.Errors.UNKNOWN_TOPIC_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.AbstractResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.OffsetReset;
import org.milena.broker.handler.group.ListenerReports;
import org.milena.broker.handler.group.OffsetResetMessages;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.queue.ShareRecordMessages;
import org.milena.broker.handler.transaction.BranchMessages;
import org.milena.broker.handler.transaction.OperatorMessages;
import org.milena.broker.handler.transaction.PendingCommitRequests;
import org.milena.broker.handler.transaction.SplitRequests;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.operation.finish.FinishMessages;
import org.milena.broker.operation.tiered.DisplacedMessages;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PrivateMessages;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.ClientSoftware;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.CatalogAction;
import org.milena.protocol.message.DescribeBacklogsResponseData;
import org.milena.protocol.message.FinishAction;
import org.milena.protocol.message.OperateXaBranchesResponseData;
import org.milena.protocol.message.OperatorAction;
import org.milena.protocol.message.ShareRecordAction;
import org.milena.protocol.message.TxnShareAcknowledgeRequestData;
import org.milena.protocol.message.XaBranchesResponseData;

/** Walks the APIs of a standalone and of a clustered broker. There is a topic, a group and a transactional id of each name, "open" and "secret". */
@ParameterizedClass(name = "clustered: {0}")
@ValueSource(booleans = {false, true})
class ApiRegistryTest {

    private static final Principal CLIENT = TestAuthorizers.client("anna");
    private static final Authorization NOTHING = new Authorization((principal, operation, resource) -> Decision.denied(resource, "Denied"), CLIENT);
    /** On the cluster, it allows only what is not an alternative to a permission on a topic or group. */
    private static final Authorizer ALL_BUT_SECRET = (principal, operation, resource) -> {
        boolean denied = resource.equals(Resource.CLUSTER)
                ? Set.of(Operation.CREATE, Operation.DELETE, Operation.DESCRIBE, Operation.DESCRIBE_CONFIGS, Operation.CLUSTER_ACTION)
                        .contains(operation)
                : resource.scope() == Resource.Scope.ALL || resource.scope() == Resource.Scope.NAMED && resource.name().startsWith("secret");
        return denied ? Decision.denied(resource, "Denied: " + resource.name()) : Decision.ALLOWED;
    };
    private static final Authorization NO_SECRET = new Authorization(ALL_BUT_SECRET, CLIENT);

    private static EmbeddedBroker broker;
    private static ApiRegistry registry;
    private static MultiResourceRequests samples;

    @Parameter
    boolean clustered;

    @BeforeParameterizedClassInvocation
    static void start(boolean clustered, @TempDir Path dir) throws Exception {
        Map<String, String> config = Map.of("offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1");
        broker = clustered ? EmbeddedBroker.startMember(dir.resolve("clustered"), new InMemoryMetadataStore(), config)
                : EmbeddedBroker.start(dir.resolve("standalone"), new InMemoryMetadataStore(), config);
        registry = broker.broker().apis();
        samples = new MultiResourceRequests(broker.broker().metadata()::image);
        try (Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic("open", 2, (short) 1), new NewTopic("secret", 2, (short) 1))).all().get();
            for (String name : List.of("open", "secret")) {
                admin.alterConsumerGroupOffsets(name, Map.of(new TopicPartition("open", 0), new OffsetAndMetadata(0),
                        new TopicPartition("secret", 0), new OffsetAndMetadata(0))).all().get();
            }
            admin.fenceProducers(List.of("open", "secret")).all().get();
        }
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        broker.close();
    }

    @Test
    void everyPrivateApiIsServedWhereItsSenderCanBe() {
        for (PrivateApiKey key : PrivateApiKey.values()) {
            Api<?, ?> api = registry.get(key.id());
            boolean betweenBrokers = key.sender() == ClientSoftware.BROKER;
            assertThat(api != null).as("%s is served", key).isEqualTo(clustered || !betweenBrokers);
            if (api != null) {
                assertThat(api.access().isBrokersOnly()).as("%s is for brokers only", key)
                        .isEqualTo(betweenBrokers && key != PrivateApiKey.PROVE_MEMBERSHIP);
            }
        }
    }

    @Test
    void noApiCanLackAPartOrBeRegisteredTwice() throws Exception {
        RecordComponent[] parts = Api.class.getRecordComponents();
        for (Api<?, ?> api : registry.all()) {
            Object[] values = new Object[parts.length];
            for (int i = 0; i < parts.length; i++) {
                values[i] = parts[i].getAccessor().invoke(api);
            }
            assertThat(values).doesNotContainNull();
            for (int i = 0; i < parts.length; i++) {
                Object[] incomplete = values.clone();
                incomplete[i] = null;
                assertThatThrownBy(() -> Api.class.getConstructors()[0].newInstance(incomplete)).hasRootCauseMessage(parts[i].getName());
            }
            assertThatThrownBy(() -> new ApiRegistry().register(api).register(api)).hasMessageContaining("already registered");
        }
    }

    @Test
    void onlyProduceAndFetchUseTheDataLoops() {
        assertThat(registry.all().stream().filter(api -> api.routing().usesDataLoop()).map(api -> api.spec().kafkaKey()))
                .containsExactly(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.SHARE_FETCH);
    }

    @Test
    void anInterBrokerApiRefusesAClientThatIsAllowedEverything() {
        registry.all().stream().filter(api -> api.access().isBrokersOnly()).forEach(api ->
                assertThatThrownBy(() -> call(TestAuthorizers.UNRESTRICTED, emptyRequest(api.spec()))).as(api.spec().name())
                        .isInstanceOf(ClusterAuthorizationException.class));
    }

    /** A new API that names several resources fails here until {@link MultiResourceRequests} has a request for it. */
    @Test
    void everyApiRefusesACallerThatIsAllowedNothing() {
        for (ApiSpec api : registry.all().stream().map(Api::spec).toList()) {
            for (int version = api.minVersion(); version <= api.maxVersion(); version++) {
                ApiMessage sample = api instanceof ApiSpec.Private spec ? privateSample(spec.key())
                        : samples.apis().contains(api.kafkaKey()) ? samples.get(api.kafkaKey(), version, "open") : null;
                TestRequest context = new TestRequest(api, version, NOTHING, api instanceof ApiSpec.Private ? 2 : -1);
                new RequestProcessor(registry).process(context, sample == null ? emptyRequest(api) : overTheWire(sample, version));
                assertThat(isRefused(context)).as("%s version %d is refused", api, version).isTrue();
            }
        }
        assertThat(((MetadataResponseData) call(NOTHING, new MetadataRequestData().setTopics(null))).topics()).isEmpty();
        assertThat(((DescribeTopicPartitionsResponseData) call(NOTHING, new DescribeTopicPartitionsRequestData())).topics()).isEmpty();
    }

    @Test
    void everyMultiResourceApiServesOneResourceAndRefusesAnother() {
        for (ApiKeys key : samples.apis()) {
            ApiSpec api = registry.get(key).spec();
            for (int version = api.minVersion(); version <= api.maxVersion(); version++) {
                if (samples.get(key, version, "open") == null) {
                    continue;
                }
                List<Errors> alone = errors(call(TestAuthorizers.UNRESTRICTED, samples.get(key, version, "open"), version), version);
                List<Errors> both = errors(call(NO_SECRET, samples.get(key, version, "secret", "open"), version), version);
                assertThat(both).as("%s version %d", key, version).filteredOn(ApiRegistryTest::isDenial).hasSize(1);
                assertThat(both).as("%s version %d", key, version).filteredOn(error -> !isDenial(error)).isNotEmpty().isEqualTo(alone);
                assertThat(errors(call(NO_SECRET, samples.get(key, version, "secret"), version), version)).as("%s version %d", key, version)
                        .filteredOn(error -> error != NONE).singleElement().matches(ApiRegistryTest::isDenial);
            }
        }
    }

    @Test
    void offsetFetchRefusesOneOfSeveralGroups() {
        OffsetFetchResponseData response = (OffsetFetchResponseData) call(NO_SECRET, new OffsetFetchRequestData().setGroups(
                Stream.of("secret", "open").map(group -> new OffsetFetchRequestGroup().setGroupId(group).setTopics(null)).toList()), 9);
        assertThat(response.groups()).extracting(group -> Errors.forCode(group.errorCode())).containsExactly(NONE, GROUP_AUTHORIZATION_FAILED);
        assertThat(response.groups().get(0).topics()).extracting(topic -> topic.name()).containsExactly("open");
    }

    @Test
    void oneRefusedTopicKeepsTheOthersOutOfATransaction() {
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId("open");
        List.of("secret-absent", "open").forEach(name ->
                request.v3AndBelowTopics().add(new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(0))));
        assertThat(errors(call(NO_SECRET, request, 3), 3)).containsExactlyInAnyOrder(TOPIC_AUTHORIZATION_FAILED, OPERATION_NOT_ATTEMPTED);
    }

    @Test
    void privateApisRefuseSingleResources() {
        DescribeBacklogsResponseData backlogs = (DescribeBacklogsResponseData) call(NO_SECRET, backlogRequest("secret", "open"));
        assertThat(BacklogMessages.backlogs(backlogs)).extracting(BacklogMessages.Backlog::error)
                .containsExactly(TOPIC_AUTHORIZATION_FAILED, NONE);

        XaBranchesResponseData branches = (XaBranchesResponseData) call(NO_SECRET, forgetRequest("secret", "open"));
        assertThat(branches.branches())
                .extracting(result -> XaAnswer.forCode(result.xaCode()))
                .satisfiesExactly(secret -> assertThat(secret).isEqualTo(XaAnswer.UNAVAILABLE),
                        open -> assertThat(open).isIn(XaAnswer.OK, XaAnswer.NOT_KNOWN));
    }

    @Test
    void listsLeaveOutWhatMayNotBeDescribed() {
        for (ApiMessage request : List.of(new MetadataRequestData().setTopics(null), new DescribeTopicPartitionsRequestData(),
                new ListGroupsRequestData(), new ListTransactionsRequestData(), new ListConfigResourcesRequestData(),
                new DescribeLogDirsRequestData().setTopics(null))) {
            assertThat(call(TestAuthorizers.UNRESTRICTED, request).toString()).contains("'open'", "'secret'");
            assertThat(call(NO_SECRET, request).toString()).contains("'open'").doesNotContain("secret");
        }
    }

    @Test
    void aTopicIdIsResolvedFirstAndItsNameIsNotRevealed() {
        List<Uuid> ids = List.of(broker.broker().metadata().image().topic("secret").id(), new Uuid(7, 7));
        for (ApiMessage request : List.of(
                new MetadataRequestData().setTopics(ids.stream().map(id -> new MetadataRequestTopic().setName(null).setTopicId(id)).toList()),
                new DeleteTopicsRequestData().setTopics(ids.stream().map(id -> new DeleteTopicState().setTopicId(id)).toList()))) {
            ApiMessage response = call(NO_SECRET, request);
            assertThat(errors(response, request.highestSupportedVersion())).containsExactlyInAnyOrder(TOPIC_AUTHORIZATION_FAILED, UNKNOWN_TOPIC_ID);
            assertThat(response.toString()).doesNotContain("secret");
        }
        assertThat(broker.broker().metadata().image().topic("secret")).isNotNull();
    }

    @Test
    void aCallerThatMayOnlyDescribeCreatesNoTopicAndIsToldItsOperations() {
        Authorization describeOnly = new Authorization((principal, operation, resource) ->
                operation == Operation.DESCRIBE ? Decision.ALLOWED : Decision.denied(resource, "Denied"), CLIENT);
        MetadataResponseData response = (MetadataResponseData) call(describeOnly, new MetadataRequestData().setIncludeTopicAuthorizedOperations(true)
                .setTopics(Stream.of("open", "absent").map(name -> new MetadataRequestTopic().setName(name)).toList()));
        assertThat(response.topics().find("open").topicAuthorizedOperations()).isEqualTo(1 << AclOperation.DESCRIBE.code());
        assertThat(response.topics().find("absent").errorCode()).isEqualTo(TOPIC_AUTHORIZATION_FAILED.code());

        response = (MetadataResponseData) call(describeOnly, new MetadataRequestData().setIncludeTopicAuthorizedOperations(true)
                .setAllowAutoTopicCreation(false).setTopics(List.of(new MetadataRequestTopic().setName("absent"))));
        assertThat(response.topics().find("absent").topicAuthorizedOperations()).isEqualTo(1 << AclOperation.DESCRIBE.code());
        assertThat(errors(call(describeOnly, new DeleteTopicsRequestData().setTopicNames(List.of("open", "absent")), 5), 5))
                .containsExactlyInAnyOrder(TOPIC_AUTHORIZATION_FAILED, Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void aRefusedTopicKeepsItsErrorWhenTheRestOfTheRequestFails() {
        TestRequest context = new TestRequest(registry.get(ApiKeys.CREATE_TOPICS).spec(), 7, NO_SECRET, -1);
        new RequestProcessor(registry).process(context, samples.get(ApiKeys.CREATE_TOPICS, 7, "secret", "open"),
                (served, request) -> served.fail(REQUEST_TIMED_OUT.exception()));
        assertThat(errors(context.await(), 7)).containsExactlyInAnyOrder(TOPIC_AUTHORIZATION_FAILED, REQUEST_TIMED_OUT);
    }

    @Test
    void aConsoleRequestIsRefusedAsAWholeBeforeItsHandlerRuns() {
        Authorization console = new Authorization(ALL_BUT_SECRET, Principal.of(new Caller("anna", Caller.Origin.CONSOLE, null)));
        for (ApiKeys key : samples.apis()) {
            ApiSpec api = registry.get(key).spec();
            ApiMessage request = samples.get(key, api.maxVersion(), "open", "secret");
            TestRequest context = new TestRequest(api, api.versionOf(request), console, -1);
            new RequestProcessor(registry).process(context, request, (served, authorized) -> served.noReply());
            assertThatThrownBy(context::await).as(api.name()).isInstanceOf(AuthorizationException.class).hasMessageStartingWith("Denied: secret");
        }
    }

    // ---- requests and responses

    private static ApiMessage call(Authorization caller, ApiMessage request) {
        return call(caller, request, registry.of(request).spec().maxVersion());
    }

    private static ApiMessage call(Authorization caller, ApiMessage request, int version) {
        TestRequest context = new TestRequest(registry.of(request).spec(), version, caller, -1);
        new RequestProcessor(registry).process(context, overTheWire(request, version));
        return context.await();
    }

    /** The request as the broker parses it: only with the fields of its version. */
    private static ApiMessage overTheWire(ApiMessage request, int version) {
        return PrivateMessages.reread(request, version);
    }

    private static ApiMessage emptyRequest(ApiSpec api) {
        return api instanceof ApiSpec.Private spec ? spec.key().newRequest()
                : api.kafkaKey().messageType.newRequest();
    }

    /** Null if the rule of the API does not read the request. */
    private static ApiMessage privateSample(PrivateApiKey key) {
        return switch (key) {
            case DESCRIBE_BACKLOGS -> backlogRequest("open");
            case XA_BRANCHES -> forgetRequest("open");
            case OPERATE_XA_BRANCHES -> OperatorMessages.request(OperatorAction.LIST);
            case RESET_GROUP_OFFSETS ->
                    OffsetResetMessages.request("open", OffsetReset.MemberHandling.REQUIRE_EMPTY, List.of());
            case TXN_SHARE_ACKNOWLEDGE -> new TxnShareAcknowledgeRequestData()
                    .setTransactionalId("open").setGroupId("open");
            case LIST_SHARE_RECORDS -> ShareRecordMessages.listRequest("open", new TopicPartition("open", 0), 0, 1);
            case ALTER_SHARE_RECORD -> ShareRecordMessages.alterRequest("open", new TopicPartition("open", 0), 0, ShareRecordAction.DELIVER_NOW);
            case FINISH_RECORDS -> FinishMessages.request(
                    new FinishMessages.Request(FinishAction.DELETE, "open", new TopicPartition("open", 0), null, -1), List.of());
            case LIST_DISPLACED_RECORDS -> DisplacedMessages.listRequest("open", List.of(0));
            case EXPORT_DISPLACED_RECORDS -> DisplacedMessages.exportRequest(new TopicPartition("open", 0), 1, 0);
            case DISCARD_DISPLACED_RECORDS -> DisplacedMessages.discardRequest(new TopicPartition("open", 0), 1);
            case JMS_CATALOG -> CatalogAction.RECEIVE_FROM_QUEUE.request("open", "");
            case REPORT_LISTENER -> ListenerReports.request("open", ListenerReports.RUNNING);
            case REPORT_PENDING_COMMITS -> PendingCommitRequests.request("open");
            case REPORT_SPLIT_TRANSACTION -> SplitRequests.request("open");
            default -> null;
        };
    }

    private static ApiMessage backlogRequest(String... topics) {
        return BacklogMessages.request(Stream.of(topics)
                .map(topic -> new BacklogMessages.Position(new TopicPartition(topic, 0), BacklogMessages.NO_OFFSET)).toList());
    }

    private static ApiMessage forgetRequest(String... transactionalIds) {
        return BranchMessages.request(BranchAction.FORGET, "rm", Stream.of(transactionalIds)
                .map(id -> new BranchRequest(id, 99, (short) 0, BranchId.parse("1:0a:0b"), "rm")).toArray(BranchRequest[]::new));
    }

    private static boolean isRefused(TestRequest context) {
        ApiMessage response;
        try {
            response = context.await();
        } catch (AuthorizationException e) {
            return true;
        }
        if (response instanceof DescribeBacklogsResponseData backlogs) {
            return isDenial(BacklogMessages.backlogs(backlogs).get(0).error());
        } else if (response instanceof XaBranchesResponseData branches) {
            return branches.xaCode() == XaAnswer.UNAVAILABLE.code();
        } else if (response instanceof OperateXaBranchesResponseData operated) {
            return operated.xaCode() == XAException.XAER_RMERR;
        } else if (response != null && !ApiKeys.hasId(response.apiKey())) {
            Struct fields = PrivateMessages.schemas(response)[0].read(PrivateMessages.bytes(response, 0));
            return fields.hasField("error_code") && isDenial(Errors.forCode(fields.getShort("error_code")));
        }
        return errors(response, context.apiVersion()).stream().anyMatch(ApiRegistryTest::isDenial);
    }

    /** All error codes of a response as a client reads it, NONE included, in the order of their numbers. */
    private static List<Errors> errors(ApiMessage response, int version) {
        ByteBufferAccessor bytes = MessageUtil.toByteBufferAccessor(response, (short) version);
        return AbstractResponse.parseResponse(ApiKeys.forId(response.apiKey()), bytes, (short) version).errorCounts().entrySet().stream()
                .flatMap(count -> Stream.generate(count::getKey).limit(count.getValue())).sorted().toList();
    }

    private static boolean isDenial(Errors error) {
        return error.exception() instanceof AuthorizationException;
    }
}
