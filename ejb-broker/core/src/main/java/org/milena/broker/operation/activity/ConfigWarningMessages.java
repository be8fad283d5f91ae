package org.milena.broker.operation.activity;

import static org.milena.broker.operation.activity.ActivityMessages.cut;
import static org.milena.broker.operation.statistics.ActivityResponse.elements;
import static org.milena.protocol.schema.ConfigWarningSchemas.DETAIL;
import static org.milena.protocol.schema.ConfigWarningSchemas.KEY;
import static org.milena.protocol.schema.ConfigWarningSchemas.KIND;
import static org.milena.protocol.schema.ConfigWarningSchemas.PLACE;
import static org.milena.protocol.schema.ConfigWarningSchemas.RESPONSE;
import static org.milena.protocol.schema.ConfigWarningSchemas.TEXT;
import static org.milena.protocol.schema.ConfigWarningSchemas.WARNINGS;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.cluster.ConfigWarning;
import org.milena.broker.api.cluster.ConfigWarning.Kind;
import org.milena.common.config.ConfigProblem;

/** Reads and writes the response to ListConfigWarnings. */
final class ConfigWarningMessages {

    private ConfigWarningMessages() {
    }

    static ConfigWarning warning(ConfigProblem problem) {
        return new ConfigWarning(kind(problem.kind().name()), problem.key(), problem.place(), problem.detail(), problem.text());
    }

    static Struct response(List<ConfigWarning> warnings) {
        Struct response = new Struct(RESPONSE);
        return response.set(WARNINGS.name, warnings.stream().map(warning -> response.instance(WARNINGS.name)
                .set(KIND.name, warning.kind().name()).set(KEY.name, cut(warning.key())).set(PLACE.name, cut(warning.place()))
                .set(DETAIL.name, cut(warning.detail())).set(TEXT.name, cut(warning.text()))).toArray());
    }

    static List<ConfigWarning> warnings(Struct response) {
        return elements(response, WARNINGS).map(warning -> new ConfigWarning(kind(warning.getString(KIND.name)), warning.getString(KEY.name),
                warning.getString(PLACE.name), warning.getString(DETAIL.name), warning.getString(TEXT.name))).toList();
    }

    private static Kind kind(String name) {
        return Stream.of(Kind.values()).filter(kind -> kind.name().equals(name)).findAny().orElse(Kind.OTHER);
    }
}
