package org.milena.broker.operation.activity;

import static org.milena.protocol.schema.ActivitySchemas.GAP;
import static org.milena.protocol.schema.ProblemSchemas.AMOUNT;
import static org.milena.protocol.schema.ProblemSchemas.DETAIL;
import static org.milena.protocol.schema.ProblemSchemas.GROUP;
import static org.milena.protocol.schema.ProblemSchemas.KIND;
import static org.milena.protocol.schema.ProblemSchemas.LIMIT;
import static org.milena.protocol.schema.ProblemSchemas.PROBLEMS;
import static org.milena.protocol.schema.ProblemSchemas.RESPONSE;
import static org.milena.protocol.schema.ProblemSchemas.SUBJECT;
import static org.milena.protocol.schema.ProblemSchemas.TOPIC;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.broker.operation.statistics.ActivityResponse;

/** Reads and writes the response to ListBrokerProblems. */
final class ProblemMessages {

    private ProblemMessages() {
    }

    static Struct response(List<BrokerProblem> problems) {
        return new ActivityResponse(RESPONSE).setAll(PROBLEMS, problems, (struct, problem) -> struct.set(KIND.name, problem.kind().name())
                .set(GROUP.name, problem.group()).set(TOPIC.name, problem.topic()).set(SUBJECT.name, ActivityMessages.cut(problem.subject()))
                .set(AMOUNT.name, problem.amount()).set(LIMIT.name, problem.limit()).set(DETAIL.name, ActivityMessages.cut(problem.detail())))
                .build();
    }

    /** Returns the response of a broker that is still starting. */
    static Struct unavailable() {
        return new ActivityResponse(RESPONSE).set(GAP, Reason.NO_RESPONSE.name()).build();
    }

    static List<BrokerProblem> problems(Struct response) {
        return ActivityResponse.elements(response, PROBLEMS).map(ProblemMessages::problem).toList();
    }

    private static BrokerProblem problem(Struct struct) {
        String name = struct.getString(KIND.name);
        Kind kind = Stream.of(Kind.values()).filter(known -> known.name().equals(name)).findAny().orElse(Kind.OTHER);
        return new BrokerProblem(kind, struct.getString(GROUP.name), struct.getString(TOPIC.name),
                kind == Kind.OTHER ? name : struct.getString(SUBJECT.name), struct.getLong(AMOUNT.name), struct.getLong(LIMIT.name),
                struct.getString(DETAIL.name));
    }
}
