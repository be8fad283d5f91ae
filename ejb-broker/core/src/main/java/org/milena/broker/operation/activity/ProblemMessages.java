package org.milena.broker.operation.activity;

import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.broker.operation.statistics.ActivityResponse;
import org.milena.protocol.message.ListBrokerProblemsResponseData;
import org.milena.protocol.message.ListBrokerProblemsResponseData.ReportedProblem;

/** Reads and writes the response to ListBrokerProblems. */
final class ProblemMessages {

    private ProblemMessages() {
    }

    static ListBrokerProblemsResponseData response(List<BrokerProblem> problems) {
        ListBrokerProblemsResponseData response = new ListBrokerProblemsResponseData();
        return response.setProblems(ActivityResponse.limited(problems, each -> new ReportedProblem().setKind(each.kind().name())
                .setGroup(each.group()).setTopic(each.topic()).setSubject(ActivityMessages.cut(each.subject()))
                .setAmount(each.amount()).setLimit(each.limit()).setDetail(ActivityMessages.cut(each.detail())), response::setGap));
    }

    /** Returns the response of a broker that is still starting. */
    static ListBrokerProblemsResponseData unavailable() {
        return new ListBrokerProblemsResponseData().setGap(Reason.NO_RESPONSE.name());
    }

    static List<BrokerProblem> problems(ListBrokerProblemsResponseData response) {
        return response.problems().stream().map(each -> {
            Kind kind = Stream.of(Kind.values()).filter(known -> known.name().equals(each.kind())).findAny().orElse(Kind.OTHER);
            String subject = kind == Kind.OTHER ? each.kind() : each.subject();
            return new BrokerProblem(kind, each.group(), each.topic(), subject, each.amount(), each.limit(), each.detail());
        }).toList();
    }
}
