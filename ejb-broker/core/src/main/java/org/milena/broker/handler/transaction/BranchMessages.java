package org.milena.broker.handler.transaction;

import static org.milena.protocol.schema.XaBranchSchemas.ACTION;
import static org.milena.protocol.schema.XaBranchSchemas.BRANCHES;
import static org.milena.protocol.schema.XaBranchSchemas.CODE;
import static org.milena.protocol.schema.XaBranchSchemas.FORMAT_ID;
import static org.milena.protocol.schema.XaBranchSchemas.GLOBAL_ID;
import static org.milena.protocol.schema.XaBranchSchemas.GROUP;
import static org.milena.protocol.schema.XaBranchSchemas.LAST_SEQUENCE;
import static org.milena.protocol.schema.XaBranchSchemas.OFFSET;
import static org.milena.protocol.schema.XaBranchSchemas.OFFSETS;
import static org.milena.protocol.schema.XaBranchSchemas.OUTCOME;
import static org.milena.protocol.schema.XaBranchSchemas.PARTITION;
import static org.milena.protocol.schema.XaBranchSchemas.PREPARED_TIME;
import static org.milena.protocol.schema.XaBranchSchemas.PROCESS;
import static org.milena.protocol.schema.XaBranchSchemas.PRODUCER_EPOCH;
import static org.milena.protocol.schema.XaBranchSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.XaBranchSchemas.QUALIFIER;
import static org.milena.protocol.schema.XaBranchSchemas.RECORDS;
import static org.milena.protocol.schema.XaBranchSchemas.REQUEST;
import static org.milena.protocol.schema.XaBranchSchemas.REQUEST_V1;
import static org.milena.protocol.schema.XaBranchSchemas.RESOURCE_MANAGER;
import static org.milena.protocol.schema.XaBranchSchemas.RESPONSE;
import static org.milena.protocol.schema.XaBranchSchemas.RESULTS;
import static org.milena.protocol.schema.XaBranchSchemas.SINGLE_BATCHES;
import static org.milena.protocol.schema.XaBranchSchemas.TOPIC;
import static org.milena.protocol.schema.XaBranchSchemas.TOPIC_ID;
import static org.milena.protocol.schema.XaBranchSchemas.TRANSACTIONAL_ID;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.transaction.Branch;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.RecoveredBranch;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.schema.XaBranchSchemas.Action;

/** Converts between the messages of XaBranches and the transaction coordinator's types. */
public final class BranchMessages {

    private BranchMessages() {
    }

    // ---- requests

    public static Struct request(Action action, String resourceManager, BranchRequest... branches) {
        return request(action, resourceManager, List.of(branches), Set.of());
    }

    /** Of a process without a name. @param acknowledged of each branch */
    public static Struct request(Action action, String resourceManager, List<BranchRequest> branches, Set<BranchContent> acknowledged) {
        return request(new Struct(REQUEST), action, resourceManager, branches, acknowledged);
    }

    /** Prepares a branch that has written one batch to each of its partitions. */
    public static Struct prepareSingleBatches(BranchRequest branch, Set<BranchContent> acknowledged) {
        return request(new Struct(REQUEST_V1).set(SINGLE_BATCHES.name, true), Action.PREPARE, branch.resourceManager(), List.of(branch),
                acknowledged);
    }

    private static Struct request(Struct request, Action action, String resourceManager, List<BranchRequest> branches,
                                  Set<BranchContent> acknowledged) {
        request.set(ACTION.name, (byte) action.ordinal()).set(RESOURCE_MANAGER.name, resourceManager).set(PROCESS.name, "");
        return request.set(BRANCHES.name, branches.stream().map(branch ->
                fill(identify(request.instance(BRANCHES.name), branch), acknowledged)).toArray());
    }

    private static Struct fill(Struct branch, Set<BranchContent> acknowledged) {
        return branch.set(RECORDS.name, acknowledged.stream().filter(BranchContent.Records.class::isInstance).map(BranchContent.Records.class::cast)
                .map(each -> branch.instance(RECORDS.name).set(TOPIC_ID.name, each.topicId()).set(PARTITION.name, each.partition())
                        .set(LAST_SEQUENCE.name, each.lastSequence())).toArray())
                .set(OFFSETS.name, acknowledged.stream().filter(BranchContent.Offset.class::isInstance).map(BranchContent.Offset.class::cast)
                        .map(each -> branch.instance(OFFSETS.name).set(GROUP.name, each.groupId()).set(TOPIC.name, each.partition().topic())
                                .set(PARTITION.name, each.partition().partition()).set(OFFSET.name, each.offset())).toArray());
    }

    /** Null when the number is none of an action. */
    static Action action(Struct request) {
        int number = (Byte) request.get(ACTION.name);
        return number < 0 || number >= Action.values().length ? null : Action.values()[number];
    }

    static boolean hasSingleBatches(Struct request) {
        return request.hasField(SINGLE_BATCHES.name) && (Boolean) request.get(SINGLE_BATCHES.name);
    }

    static String resourceManager(Struct request) {
        return request.getString(RESOURCE_MANAGER.name);
    }

    static String process(Struct request) {
        return request.getString(PROCESS.name);
    }

    /** What was acknowledged of all the request's branches. */
    static List<BranchContent> acknowledged(Struct request) {
        return IntStream.range(0, request.getArray(BRANCHES.name).length).boxed().flatMap(branch -> acknowledged(request, branch).stream()).toList();
    }

    /** What was acknowledged of one of the request's branches. */
    static Set<BranchContent> acknowledged(Struct request, int branch) {
        Struct struct = (Struct) request.getArray(BRANCHES.name)[branch];
        Set<BranchContent> all = new HashSet<>();
        for (Object each : struct.getArray(RECORDS.name)) {
            Struct records = (Struct) each;
            all.add(new BranchContent.Records((Uuid) records.get(TOPIC_ID.name), records.getInt(PARTITION.name), records.getInt(LAST_SEQUENCE.name)));
        }
        for (Object each : struct.getArray(OFFSETS.name)) {
            Struct offset = (Struct) each;
            all.add(new BranchContent.Offset(offset.getString(GROUP.name),
                    new TopicPartition(offset.getString(TOPIC.name), offset.getInt(PARTITION.name)), offset.getLong(OFFSET.name)));
        }
        return all;
    }

    /** @throws IllegalArgumentException an Xid that none can be */
    static List<BranchRequest> branches(Struct request) {
        return Arrays.stream(request.getArray(BRANCHES.name)).map(each -> branch((Struct) each, resourceManager(request))).toList();
    }

    /** @throws IllegalArgumentException an Xid that none can be */
    static BranchRequest branch(Struct branch, String resourceManager) {
        return new BranchRequest(branch.getString(TRANSACTIONAL_ID.name), branch.getLong(PRODUCER_ID.name), branch.getShort(PRODUCER_EPOCH.name),
                new BranchId(branch.getInt(FORMAT_ID.name), bytes(branch, GLOBAL_ID), bytes(branch, QUALIFIER)), resourceManager);
    }

    private static byte[] bytes(Struct struct, Field field) {
        ByteBuffer buffer = struct.getBytes(field.name).duplicate();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    static Struct identify(Struct struct, BranchRequest branch) {
        return struct.set(TRANSACTIONAL_ID.name, branch.transactionalId()).set(PRODUCER_ID.name, branch.producerId())
                .set(PRODUCER_EPOCH.name, branch.producerEpoch()).set(FORMAT_ID.name, branch.xid().formatId())
                .set(GLOBAL_ID.name, ByteBuffer.wrap(branch.xid().globalId())).set(QUALIFIER.name, ByteBuffer.wrap(branch.xid().qualifier()));
    }

    // ---- responses

    /** An answer to the request as a whole: nothing can be said of any branch. */
    static Struct response(XaAnswer answer) {
        return new Struct(RESPONSE).set(CODE.name, answer.code()).set(RESULTS.name, new Object[0]);
    }

    static Struct response(List<BranchRequest> branches, List<XaAnswer> answers) {
        Struct response = new Struct(RESPONSE).set(CODE.name, XaAnswer.OK.code());
        Object[] structs = new Object[answers.size()];
        for (int i = 0; i < structs.length; i++) {
            structs[i] = identify(response.instance(RESULTS.name), branches.get(i)).set(CODE.name, answers.get(i).code()).set(PREPARED_TIME.name, -1L)
                    .set(OUTCOME.name, (byte) 0);
        }
        return response.set(RESULTS.name, structs);
    }

    static Struct response(List<RecoveredBranch> found) {
        Struct response = new Struct(RESPONSE).set(CODE.name, XaAnswer.OK.code());
        return response.set(RESULTS.name, found.stream().map(branch -> recovered(response.instance(RESULTS.name), branch)).toArray());
    }

    private static Struct recovered(Struct struct, RecoveredBranch found) {
        BranchRequest request = found.request();
        return identify(struct, request).set(CODE.name, XaAnswer.OK.code()).set(PREPARED_TIME.name, found.branch().preparedTimeMs())
                .set(OUTCOME.name, state(found.branch()));
    }

    /** Of a branch that waits: 0 in doubt, 1 committed, 2 rolled back by an operator. */
    static byte state(Branch branch) {
        return (byte) (branch.isInDoubt() ? 0 : branch.outcome().isCommit() ? 1 : 2);
    }
}
