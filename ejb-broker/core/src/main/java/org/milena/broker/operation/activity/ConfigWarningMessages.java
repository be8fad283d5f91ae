package org.milena.broker.operation.activity;

import static org.milena.broker.operation.activity.ActivityMessages.cut;

import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.cluster.ConfigWarning;
import org.milena.broker.api.cluster.ConfigWarning.Kind;
import org.milena.common.config.ConfigProblem;
import org.milena.protocol.message.ListConfigWarningsResponseData;
import org.milena.protocol.message.ListConfigWarningsResponseData.ReportedWarning;

/** Reads and writes the response to ListConfigWarnings. */
final class ConfigWarningMessages {

    private ConfigWarningMessages() {
    }

    static ConfigWarning warning(ConfigProblem problem) {
        return new ConfigWarning(kind(problem.kind().name()), problem.key(), problem.place(), problem.detail(), problem.text());
    }

    static ListConfigWarningsResponseData response(List<ConfigWarning> warnings) {
        return new ListConfigWarningsResponseData().setWarnings(warnings.stream().map(each -> new ReportedWarning().setKind(each.kind().name())
                .setKey(cut(each.key())).setPlace(cut(each.place())).setDetail(cut(each.detail())).setText(cut(each.text()))).toList());
    }

    static List<ConfigWarning> warnings(ListConfigWarningsResponseData response) {
        return response.warnings().stream().map(each -> new ConfigWarning(kind(each.kind()), each.key(), each.place(), each.detail(), each.text()))
                .toList();
    }

    private static Kind kind(String name) {
        return Stream.of(Kind.values()).filter(kind -> kind.name().equals(name)).findAny().orElse(Kind.OTHER);
    }
}
