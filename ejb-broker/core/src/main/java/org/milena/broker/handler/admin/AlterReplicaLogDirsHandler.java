package org.milena.broker.handler.admin;

import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** AlterReplicaLogDirs (key 34). */
final class AlterReplicaLogDirsHandler implements RequestHandler<AlterReplicaLogDirsRequestData> {

    private final TopicAdministration administration;

    AlterReplicaLogDirsHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<AlterReplicaLogDirsRequestData, AlterReplicaLogDirsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.ALTER_REPLICA_LOG_DIRS, 1, 2),
                Routing.addressed(),
                AccessRule.onCluster(Operation.ALTER),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, AlterReplicaLogDirsRequestData request) {
        context.reply(administration.alterReplicaLogDirs(request));
    }
}
