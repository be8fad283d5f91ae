package org.milena.broker.handler.transaction;

import static org.milena.protocol.schema.XaAdminSchemas.ACTION;
import static org.milena.protocol.schema.XaAdminSchemas.BRANCHES;
import static org.milena.protocol.schema.XaAdminSchemas.PARTITION;
import static org.milena.protocol.schema.XaAdminSchemas.PARTITIONS;
import static org.milena.protocol.schema.XaAdminSchemas.PREPARED_TIME;
import static org.milena.protocol.schema.XaAdminSchemas.REQUEST;
import static org.milena.protocol.schema.XaAdminSchemas.RESPONSE;
import static org.milena.protocol.schema.XaAdminSchemas.RESULTS;
import static org.milena.protocol.schema.XaAdminSchemas.STATE;
import static org.milena.protocol.schema.XaAdminSchemas.TIME;
import static org.milena.protocol.schema.XaAdminSchemas.TOPIC;
import static org.milena.protocol.schema.XaBranchSchemas.CODE;
import static org.milena.protocol.schema.XaBranchSchemas.RESOURCE_MANAGER;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.RecoveredBranch;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.schema.XaAdminSchemas.Action;

/** Converts between the messages of OperateXaBranches and the transaction coordinator's types. */
public final class OperatorMessages {

    private OperatorMessages() {
    }

    // ---- requests

    public static Struct request(Action action, BranchRequest... branches) {
        Struct request = new Struct(REQUEST).set(ACTION.name, (byte) action.ordinal());
        return request.set(BRANCHES.name, Arrays.stream(branches).map(branch -> identify(request.instance(BRANCHES.name), branch)).toArray());
    }

    /** Null when the number is none of an action. */
    public static Action action(Struct request) {
        int number = (Byte) request.get(ACTION.name);
        return number < 0 || number >= Action.values().length ? null : Action.values()[number];
    }

    /** @throws IllegalArgumentException an Xid that none can be */
    public static List<BranchRequest> branches(Struct request) {
        return Arrays.stream(request.getArray(BRANCHES.name)).map(each -> (Struct) each)
                .map(branch -> BranchMessages.branch(branch, branch.getString(RESOURCE_MANAGER.name))).toList();
    }

    private static Struct identify(Struct struct, BranchRequest branch) {
        return BranchMessages.identify(struct, branch).set(RESOURCE_MANAGER.name, branch.resourceManager());
    }

    // ---- responses

    /** An answer to the request as a whole: nothing can be said of any branch. */
    static Struct response(XaAnswer answer, long nowMs) {
        return new Struct(RESPONSE).set(CODE.name, answer.code()).set(TIME.name, nowMs).set(RESULTS.name, new Object[0]);
    }

    /** The response to a client that is not authorized. No other response has this code. */
    static Struct refusal(long nowMs) {
        return response(XaAnswer.OK, nowMs).set(CODE.name, XAException.XAER_RMERR);
    }

    static boolean isRefusal(Struct response) {
        return response.getInt(CODE.name) == XAException.XAER_RMERR;
    }

    static Struct response(List<BranchRequest> branches, List<XaAnswer> answers, long nowMs) {
        Struct response = response(XaAnswer.OK, nowMs);
        Object[] structs = new Object[answers.size()];
        for (int i = 0; i < structs.length; i++) {
            structs[i] = identify(response.instance(RESULTS.name), branches.get(i)).set(CODE.name, answers.get(i).code()).set(PREPARED_TIME.name, -1L)
                    .set(STATE.name, (byte) -1).set(PARTITIONS.name, new Object[0]);
        }
        return response.set(RESULTS.name, structs);
    }

    static Struct response(List<RecoveredBranch> found, long nowMs) {
        Struct response = response(XaAnswer.OK, nowMs);
        return response.set(RESULTS.name, found.stream().map(branch -> listed(response.instance(RESULTS.name), branch)).toArray());
    }

    /**
     * What a response says of one branch.
     *
     * @param state 0 in doubt, 1 committed, 2 rolled back by an operator; -1 unless it was listed
     */
    public record Answer(BranchRequest branch, XaAnswer answer, long preparedTimeMs, int state, List<TopicPartition> partitions) {
    }

    /** Of the request as a whole. */
    public static XaAnswer answer(Struct response) {
        return XaAnswer.forCode(response.getInt(CODE.name));
    }

    public static List<Answer> answers(Struct response) {
        return Arrays.stream(response.getArray(RESULTS.name)).map(each -> (Struct) each).map(branch -> new Answer(
                BranchMessages.branch(branch, branch.getString(RESOURCE_MANAGER.name)), answer(branch), branch.getLong(PREPARED_TIME.name),
                (Byte) branch.get(STATE.name), held(branch))).toList();
    }

    private static List<TopicPartition> held(Struct branch) {
        return Arrays.stream(branch.getArray(PARTITIONS.name)).map(held -> (Struct) held)
                .map(held -> new TopicPartition(held.getString(TOPIC.name), held.getInt(PARTITION.name))).toList();
    }

    /** The same response without the branches that hold back any other partition. */
    public static Struct only(Struct response, Predicate<TopicPartition> partitions) {
        Object[] kept = Arrays.stream(response.getArray(RESULTS.name))
                .filter(branch -> held((Struct) branch).stream().allMatch(partitions)).toArray();
        return new Struct(RESPONSE).set(CODE.name, response.getInt(CODE.name)).set(TIME.name, response.getLong(TIME.name)).set(RESULTS.name, kept);
    }

    private static Struct listed(Struct struct, RecoveredBranch found) {
        identify(struct, found.request()).set(CODE.name, XaAnswer.OK.code()).set(PREPARED_TIME.name, found.branch().preparedTimeMs())
                .set(STATE.name, BranchMessages.state(found.branch()));
        return struct.set(PARTITIONS.name, found.partitions().stream()
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition))
                .map(held -> struct.instance(PARTITIONS.name).set(TOPIC.name, held.topic()).set(PARTITION.name, held.partition())).toArray());
    }
}
