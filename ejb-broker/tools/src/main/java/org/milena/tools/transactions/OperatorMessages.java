package org.milena.tools.transactions;

import static org.milena.protocol.schema.XaAdminSchemas.ACTION;
import static org.milena.protocol.schema.XaAdminSchemas.BRANCHES;
import static org.milena.protocol.schema.XaAdminSchemas.PARTITION;
import static org.milena.protocol.schema.XaAdminSchemas.PARTITIONS;
import static org.milena.protocol.schema.XaAdminSchemas.PREPARED_TIME;
import static org.milena.protocol.schema.XaAdminSchemas.REQUEST;
import static org.milena.protocol.schema.XaAdminSchemas.RESULTS;
import static org.milena.protocol.schema.XaAdminSchemas.STATE;
import static org.milena.protocol.schema.XaAdminSchemas.TIME;
import static org.milena.protocol.schema.XaAdminSchemas.TOPIC;
import static org.milena.protocol.schema.XaBranchSchemas.CODE;
import static org.milena.protocol.schema.XaBranchSchemas.FORMAT_ID;
import static org.milena.protocol.schema.XaBranchSchemas.GLOBAL_ID;
import static org.milena.protocol.schema.XaBranchSchemas.PRODUCER_EPOCH;
import static org.milena.protocol.schema.XaBranchSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.XaBranchSchemas.QUALIFIER;
import static org.milena.protocol.schema.XaBranchSchemas.RESOURCE_MANAGER;
import static org.milena.protocol.schema.XaBranchSchemas.TRANSACTIONAL_ID;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.schema.XaAdminSchemas.Action;

/** Converts between the messages of OperateXaBranches and the tool's types. */
final class OperatorMessages {

    /**
     * @param code     XA_OK, or why nothing can be said of any branch
     * @param codes    of the branches of the request, in its order; for list, of what was found
     * @param branches for list, what was found; else none
     */
    record Response(int code, List<Integer> codes, List<WaitingBranch> branches) {
    }

    private OperatorMessages() {
    }

    static Struct request(Action action, WaitingBranch... branches) {
        Struct request = new Struct(REQUEST).set(ACTION.name, (byte) action.ordinal());
        request.set(BRANCHES.name, Arrays.stream(branches).map(branch -> request.instance(BRANCHES.name)
                .set(RESOURCE_MANAGER.name, branch.resourceManager()).set(TRANSACTIONAL_ID.name, branch.transactionalId())
                .set(PRODUCER_ID.name, branch.producerId()).set(PRODUCER_EPOCH.name, branch.producerEpoch()).set(FORMAT_ID.name, branch.formatId())
                .set(GLOBAL_ID.name, ByteBuffer.wrap(branch.globalId())).set(QUALIFIER.name, ByteBuffer.wrap(branch.qualifier()))).toArray());
        return request;
    }

    static Response response(Action action, Struct response) {
        List<Integer> codes = new ArrayList<>();
        List<WaitingBranch> found = new ArrayList<>();
        for (Object each : response.getArray(RESULTS.name)) {
            Struct answer = (Struct) each;
            codes.add(answer.getInt(CODE.name));
            if (action == Action.LIST) {
                found.add(branch(answer, response.getLong(TIME.name)));
            }
        }
        return new Response(response.getInt(CODE.name), codes, found);
    }

    private static WaitingBranch branch(Struct answer, long nowMs) {
        List<String> partitions = Arrays.stream(answer.getArray(PARTITIONS.name)).map(Struct.class::cast)
                .map(held -> held.getString(TOPIC.name) + "-" + held.getInt(PARTITION.name)).toList();
        long preparedMs = answer.getLong(PREPARED_TIME.name);
        return new WaitingBranch(answer.getString(RESOURCE_MANAGER.name), answer.getString(TRANSACTIONAL_ID.name), answer.getLong(PRODUCER_ID.name),
                answer.getShort(PRODUCER_EPOCH.name), answer.getInt(FORMAT_ID.name), bytes(answer, GLOBAL_ID), bytes(answer, QUALIFIER), preparedMs,
                nowMs - preparedMs, WaitingBranch.State.values()[(Byte) answer.get(STATE.name)], partitions);
    }

    private static byte[] bytes(Struct struct, Field field) {
        ByteBuffer buffer = struct.getBytes(field.name).duplicate();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
