package org.milena.broker.operation.finish;

import java.util.List;
import java.util.StringJoiner;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.audit.AuditedRequest;
import org.milena.broker.handler.audit.Outcome;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.operation.finish.FinishMessages.Request;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.FinishAction;
import org.milena.protocol.message.FinishRecordsRequestData;
import org.milena.protocol.message.FinishRecordsRequestData.FinishedRecord;
import org.milena.protocol.message.FinishRecordsResponseData;

/** The audit entry of a FinishRecords request. It has the offsets that were finished, or after a failure those that were requested. */
final class FinishAudit {

    private FinishAudit() {
    }

    static AuditedRequest<FinishRecordsResponseData> of(FinishRecordsRequestData message) {
        Request request = FinishMessages.request(message);
        List<Long> requested = message.records().stream().map(FinishedRecord::offset).toList();
        return new AuditedRequest<>(operation(request.action()), response -> {
            Errors error = Errors.forCode(response.errorCode());
            return outcome(request, error == Errors.NONE ? FinishMessages.finished(response).offsets() : requested, error);
        }, error -> outcome(request, requested, error));
    }

    private static String operation(FinishAction action) {
        return action == null ? PrivateApiKey.FINISH_RECORDS.apiName() : switch (action) {
            case DELETE -> "DeleteShareRecord";
            case MOVE -> "MoveShareRecord";
            case DISCARD -> "DiscardDeadLetters";
            case REPLAY -> "ReplayDeadLetters";
        };
    }

    private static List<Outcome> outcome(Request request, List<Long> offsets, Errors error) {
        if (offsets.isEmpty() && error == Errors.NONE) {
            return List.of();
        }
        String records = offsets.size() == 1 ? "offset " + offsets.get(0)
                : offsets.size() + " records" + (offsets.isEmpty() ? "" : " at offsets " + ranges(offsets));
        String change = records + (request.target() == null ? "" : " to " + request.target())
                + (FinishMessages.isUndecided(error) && !offsets.isEmpty() ? " (outcome unknown)" : "");
        RequestedChange described =
                RequestedChange.withinGroup(request.group(), request.source().topic(), " of group " + request.group() + ": " + change, change);
        return List.of(Outcome.of(request.source().toString(), described, error.code()));
    }

    /** Returns text such as "3-7, 9". */
    private static String ranges(List<Long> offsets) {
        StringJoiner text = new StringJoiner(", ");
        int first = 0;
        for (int last = 0; last < offsets.size(); last++) {
            if (last + 1 == offsets.size() || offsets.get(last + 1) != offsets.get(last) + 1) {
                text.add(offsets.get(first) + (first == last ? "" : "-" + offsets.get(last)));
                first = last + 1;
            }
        }
        return text.toString();
    }
}
