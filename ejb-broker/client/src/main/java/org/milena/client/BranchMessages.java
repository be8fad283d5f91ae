package org.milena.client;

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
import static org.milena.protocol.schema.XaBranchSchemas.PROCESS;
import static org.milena.protocol.schema.XaBranchSchemas.PRODUCER_EPOCH;
import static org.milena.protocol.schema.XaBranchSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.XaBranchSchemas.QUALIFIER;
import static org.milena.protocol.schema.XaBranchSchemas.RECORDS;
import static org.milena.protocol.schema.XaBranchSchemas.REQUEST;
import static org.milena.protocol.schema.XaBranchSchemas.REQUEST_V1;
import static org.milena.protocol.schema.XaBranchSchemas.RESOURCE_MANAGER;
import static org.milena.protocol.schema.XaBranchSchemas.RESULTS;
import static org.milena.protocol.schema.XaBranchSchemas.SINGLE_BATCHES;
import static org.milena.protocol.schema.XaBranchSchemas.TOPIC;
import static org.milena.protocol.schema.XaBranchSchemas.TOPIC_ID;
import static org.milena.protocol.schema.XaBranchSchemas.TRANSACTIONAL_ID;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.schema.XaBranchSchemas.Action;

/** Converts between the messages of XaBranches and the client's types. */
final class BranchMessages {

    /**
     * Of one branch.
     *
     * @param code    XA_OK or that of an XAException
     * @param inDoubt of recover: nobody has ended it
     */
    record Answer(int code, BranchName branch, boolean inDoubt) {
    }

    /**
     * @param code     XA_OK, or why nothing can be said of any branch
     * @param branches those of the request, in its order; for recover, what was found
     */
    record Response(int code, List<Answer> branches) {
    }

    private BranchMessages() {
    }

    /** About no branch, or one of which nothing need be there. */
    static Struct request(Action action, ServerProcess process, BranchName... branch) {
        return request(new Struct(REQUEST), action, process, List.of(branch), BranchContents.NONE);
    }

    /** @param acknowledged all that the branch is to hold, for prepare and commit in one phase */
    static Struct request(Action action, ServerProcess process, BranchName branch, BranchContents acknowledged) {
        return request(new Struct(REQUEST), action, process, List.of(branch), acknowledged);
    }

    /** A prepare in version 1, which lets the broker flush the vote beside the records. */
    static Struct prepareSingleBatches(ServerProcess process, BranchName branch, BranchContents acknowledged) {
        return request(new Struct(REQUEST_V1).set(SINGLE_BATCHES.name, true), Action.PREPARE, process, List.of(branch), acknowledged);
    }

    private static Struct request(Struct request, Action action, ServerProcess process, List<BranchName> branches, BranchContents acknowledged) {
        request.set(ACTION.name, (byte) action.ordinal()).set(RESOURCE_MANAGER.name, process.server()).set(PROCESS.name, process.process());
        request.set(BRANCHES.name, branches.stream().map(branch -> fill(request.instance(BRANCHES.name).set(TRANSACTIONAL_ID.name, branch.transactionalId())
                .set(PRODUCER_ID.name, branch.producerId()).set(PRODUCER_EPOCH.name, branch.producerEpoch())
                .set(FORMAT_ID.name, branch.xid().getFormatId()).set(GLOBAL_ID.name, ByteBuffer.wrap(branch.xid().getGlobalTransactionId()))
                .set(QUALIFIER.name, ByteBuffer.wrap(branch.xid().getBranchQualifier())), acknowledged)).toArray());
        return request;
    }

    private static Struct fill(Struct branch, BranchContents acknowledged) {
        return branch.set(RECORDS.name, acknowledged.records().stream().map(each -> branch.instance(RECORDS.name).set(TOPIC_ID.name, each.topicId())
                        .set(PARTITION.name, each.partition()).set(LAST_SEQUENCE.name, each.lastSequence())).toArray())
                .set(OFFSETS.name, acknowledged.offsets().stream().map(each -> branch.instance(OFFSETS.name).set(GROUP.name, each.groupId())
                        .set(TOPIC.name, each.partition().topic()).set(PARTITION.name, each.partition().partition())
                        .set(OFFSET.name, each.offset())).toArray());
    }

    static Response response(Struct response) {
        List<Answer> answers = new ArrayList<>();
        for (Object each : response.getArray(RESULTS.name)) {
            Struct answer = (Struct) each;
            BranchXid xid = new BranchXid(answer.getInt(FORMAT_ID.name), bytes(answer, GLOBAL_ID), bytes(answer, QUALIFIER));
            answers.add(new Answer(answer.getInt(CODE.name), new BranchName(answer.getString(TRANSACTIONAL_ID.name), answer.getLong(PRODUCER_ID.name),
                    answer.getShort(PRODUCER_EPOCH.name), xid), (Byte) answer.get(OUTCOME.name) == 0));
        }
        return new Response(response.getInt(CODE.name), answers);
    }

    private static byte[] bytes(Struct struct, Field field) {
        ByteBuffer buffer = struct.getBytes(field.name).duplicate();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
