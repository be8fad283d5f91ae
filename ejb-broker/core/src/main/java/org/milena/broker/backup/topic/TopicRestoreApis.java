package org.milena.broker.backup.topic;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.operation.routing.Failures;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.ReportTopicRestoreRequestData;
import org.milena.protocol.message.RestoreTopicRequestData;
import org.milena.protocol.message.RestoreTopicResponseData;

/** Serves RestoreTopic and ReportTopicRestore, and sends this broker's reports. Thread-safe; nothing blocks. */
public final class TopicRestoreApis {

    private static final Logger LOG = System.getLogger(TopicRestoreApis.class.getName());

    private final Optional<PointLookup> lookup;
    private final RestoreController controller;
    private final TopicAdministration topics;
    private final InterBrokerSender peers;

    /** @param lookup empty if the backup is off */
    public TopicRestoreApis(Optional<PointLookup> lookup, RestoreController controller, TopicAdministration topics, InterBrokerSender peers) {
        this.lookup = lookup;
        this.controller = controller;
        this.topics = topics;
        this.peers = peers;
    }

    static RestoreTopicRequestData request(String point, String source, String name) {
        return new RestoreTopicRequestData().setPoint(point).setSource(source).setName(name);
    }

    static void check(RestoreTopicResponseData response) {
        Failures.check(response.errorCode(), response.errorMessage());
    }

    public Api<RestoreTopicRequestData, RestoreTopicResponseData> restoreApi() {
        return new Api<RestoreTopicRequestData, RestoreTopicResponseData>(ApiSpec.of(PrivateApiKey.RESTORE_TOPIC), Routing.addressed(),
                AccessRule.onCluster(Operation.ALTER), ResponseFilter.none(),
                Audit.always(TopicRestoreApis::audit, (response, results) -> results.others(response.errorCode())),
                Throttling.REQUEST, (context, request) -> serve(context, () -> start(context, request)));
    }

    public Api<ReportTopicRestoreRequestData, ApiMessage> reportApi() {
        return Api.interBroker(PrivateApiKey.REPORT_TOPIC_RESTORE, (context, request) -> serve(context,
                () -> controller.report(RestoreReport.read(new Decoder(request.report())))));
    }

    private static void audit(RestoreTopicRequestData request, Changes changes) {
        String origin = request.source() + " at recovery point " + request.point();
        changes.add(request.name(), RequestedChange.onTopic(request.name(), " from " + origin, origin));
    }

    private static void serve(RequestContext context, Supplier<CompletableFuture<Void>> work) {
        CompletableFuture.completedFuture(work).thenCompose(Supplier::get).whenComplete((done, failure) -> {
            Throwable cause = Errors.maybeUnwrapException(failure);
            if (cause != null && !(cause instanceof ApiException)) {
                LOG.log(Level.ERROR, "A request for the restore of a topic failed", cause);
            }
            ApiError error = cause == null ? ApiError.NONE : ApiError.fromThrowable(cause);
            context.reply(new RestoreTopicResponseData().setErrorCode(error.error().code()).setErrorMessage(error.message()));
        });
    }

    private CompletableFuture<Void> start(RequestContext context, RestoreTopicRequestData request) {
        if (!context.byOperator() && context.member() < 0) { // Without enforced ACLs, any client could read the records of deleted topics.
            throw new InvalidRequestException("RestoreTopic is not served to clients. Use the REST API");
        }
        topics.features().require(Feature.RECOVERY_POINTS, "Restoring a topic");
        return PointLookup.require(lookup).find(() -> Selection.of(PointId.parse(request.point())))
                .thenCompose(point -> controller.start(point, request.source(), request.name()));
    }

    CompletableFuture<Void> send(RestoreReport report) {
        if (topics.controller().isLocalController()) {
            return controller.report(report);
        }
        ReportTopicRestoreRequestData request = new ReportTopicRestoreRequestData().setReport(report.toBytes());
        return CompletableFuture.completedFuture(topics.image().controllerId())
                .thenCompose(broker -> peers.send(broker, request, RestoreTopicResponseData.class)).thenAccept(TopicRestoreApis::check);
    }
}
