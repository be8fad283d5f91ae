package org.milena.broker.backup.topic;

import static org.milena.protocol.schema.TopicRestoreSchemas.ERROR;
import static org.milena.protocol.schema.TopicRestoreSchemas.MESSAGE;
import static org.milena.protocol.schema.TopicRestoreSchemas.NAME;
import static org.milena.protocol.schema.TopicRestoreSchemas.POINT;
import static org.milena.protocol.schema.TopicRestoreSchemas.REPORT;
import static org.milena.protocol.schema.TopicRestoreSchemas.SOURCE;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.utils.Utils;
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
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.TopicRestoreSchemas;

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

    static StructMessage request(String point, String source, String name) {
        return new StructMessage(PrivateApiKey.RESTORE_TOPIC,
                new Struct(TopicRestoreSchemas.REQUEST).set(POINT.name, point).set(SOURCE.name, source).set(NAME.name, name));
    }

    static void check(Struct response) {
        Failures.check(response.getShort(ERROR.name), response.getString(MESSAGE.name));
    }

    public Api<StructMessage, StructMessage> restoreApi() {
        return new Api<StructMessage, StructMessage>(ApiSpec.of(PrivateApiKey.RESTORE_TOPIC), Routing.addressed(),
                AccessRule.onCluster(Operation.ALTER), ResponseFilter.none(),
                Audit.always(TopicRestoreApis::audit, (response, results) -> results.others(response.struct().getShort(ERROR.name))),
                Throttling.REQUEST, (context, request) -> serve(context, request, () -> start(context, request.struct())));
    }

    public Api<StructMessage, StructMessage> reportApi() {
        return Api.interBroker(PrivateApiKey.REPORT_TOPIC_RESTORE, Routing.addressed(), (context, request) -> serve(context, request,
                () -> controller.report(RestoreReport.read(new Decoder(Utils.toArray((ByteBuffer) request.struct().get(REPORT.name)))))));
    }

    private static void audit(StructMessage message, Changes changes) {
        Struct request = message.struct();
        String origin = request.getString(SOURCE.name) + " at recovery point " + request.getString(POINT.name);
        changes.add(request.getString(NAME.name), RequestedChange.onTopic(request.getString(NAME.name), " from " + origin, origin));
    }

    private static void serve(RequestContext context, StructMessage request, Supplier<CompletableFuture<Void>> work) {
        CompletableFuture.completedFuture(work).thenCompose(Supplier::get).whenComplete((done, failure) -> {
            Throwable cause = Errors.maybeUnwrapException(failure);
            if (cause != null && !(cause instanceof ApiException)) {
                LOG.log(Level.ERROR, request.api().apiName() + " failed", cause);
            }
            ApiError error = cause == null ? ApiError.NONE : ApiError.fromThrowable(cause);
            context.reply(new StructMessage(request.api(),
                    new Struct(TopicRestoreSchemas.RESPONSE).set(ERROR.name, error.error().code()).set(MESSAGE.name, error.message())));
        });
    }

    private CompletableFuture<Void> start(RequestContext context, Struct request) {
        if (!context.byOperator() && context.member() < 0) { // Without enforced ACLs, any client could read the records of deleted topics.
            throw new InvalidRequestException("RestoreTopic is not served to clients. Use the REST API");
        }
        topics.features().require(Feature.RECOVERY_POINTS, "Restoring a topic");
        return PointLookup.require(lookup).find(() -> Selection.of(PointId.parse(request.getString(POINT.name))))
                .thenCompose(point -> controller.start(point, request.getString(SOURCE.name), request.getString(NAME.name)));
    }

    CompletableFuture<Void> send(RestoreReport report) {
        if (topics.controller().isLocalController()) {
            return controller.report(report);
        }
        Struct request = new Struct(TopicRestoreSchemas.REPORT_REQUEST).set(REPORT.name, ByteBuffer.wrap(report.toBytes()));
        return CompletableFuture.completedFuture(topics.image().controllerId())
                .thenCompose(broker -> peers.send(broker, PrivateApiKey.REPORT_TOPIC_RESTORE, request)).thenAccept(TopicRestoreApis::check);
    }
}
