package org.milena.broker.handler.admin;

import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/**
 * UpdateFeatures (key 57, KIP-584). The levels of {@link KafkaFeatures} are fixed, so a request succeeds if it asks for the current levels; a
 * feature that Milena lacks is at level 0. As in Kafka, one refused update fails the whole request.
 */
final class UpdateFeaturesHandler implements RequestHandler<UpdateFeaturesRequestData> {

    private static final short LAST_VERSION_WITH_RESULTS = 1;

    Api<UpdateFeaturesRequestData, UpdateFeaturesResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.UPDATE_FEATURES, 0, 2),
                Routing.anyBroker(),
                AccessRule.onCluster(Operation.ALTER),
                ResponseFilter.none(),
                Audit.none(), // No request changes anything.
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, UpdateFeaturesRequestData request) {
        UpdateFeaturesResponseData response = new UpdateFeaturesResponseData().setErrorMessage(null);
        for (FeatureUpdateKey update : request.featureUpdates()) {
            short current = KafkaFeatures.FINALIZED.getOrDefault(update.feature(), (short) 0);
            if (update.maxVersionLevel() != current) {
                context.reply(refusal(update, current));
                return;
            }
            if (context.apiVersion() <= LAST_VERSION_WITH_RESULTS) {
                response.results().add(new UpdatableFeatureResult().setFeature(update.feature()).setErrorMessage(null));
            }
        }
        context.reply(response);
    }

    private static UpdateFeaturesResponseData refusal(FeatureUpdateKey update, short current) {
        String cause = current == 0 ? "Milena does not have this feature."
                : "Milena keeps this feature at level " + current + ". A release's levels take effect once all brokers run it.";
        return new UpdateFeaturesResponseData().setErrorCode(Errors.INVALID_UPDATE_VERSION.code())
                .setErrorMessage("The update failed for all features since the following feature had an error: Invalid update version "
                        + update.maxVersionLevel() + " for feature " + update.feature() + ". " + cause);
    }
}
