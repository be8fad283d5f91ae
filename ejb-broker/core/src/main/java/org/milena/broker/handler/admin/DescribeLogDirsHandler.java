package org.milena.broker.handler.admin;

import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.Redactor;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** DescribeLogDirs (key 35). */
final class DescribeLogDirsHandler implements RequestHandler<DescribeLogDirsRequestData> {

    private final TopicAdministration administration;

    DescribeLogDirsHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<DescribeLogDirsRequestData, DescribeLogDirsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DESCRIBE_LOG_DIRS, 1, 5),
                Routing.addressed(),
                AccessRule.onCluster(Operation.MONITOR),
                DescribeLogDirsHandler::filter,
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static DescribeLogDirsResponseData filter(DescribeLogDirsResponseData response, Redactor redactor) {
        boolean all = redactor.mayDescribe(Resource.CLUSTER);
        response.results().forEach(dir ->
                dir.setTopics(dir.topics().stream().filter(topic -> redactor.mayList(all, Resource.topic(topic.name()))).toList()));
        return response;
    }

    @Override
    public void handle(RequestContext context, DescribeLogDirsRequestData request) {
        Replies.reply(context, administration.describeLogDirs(request));
    }
}
