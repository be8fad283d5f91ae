package org.milena.broker.controller.config;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.config.AuthorizerKeys;
import org.milena.broker.config.BrokerKeys;

/**
 * Guards the security keys among the dynamic broker configs. AlterConfigs removes the keys that it omits, so only the controller's serial executor
 * knows which keys a request changes; an access rule could miss a key that is being set at the same time.
 */
final class SecurityConfigGuard {

    private SecurityConfigGuard() {
    }

    /**
     * @param broker  the broker's id, or "" for the cluster-wide defaults
     * @param changes by key; null removes
     * @return whether a security key is among the changes
     * @throws org.apache.kafka.common.errors.ApiException if that change is refused
     */
    static boolean check(String broker, Map<String, String> changes, Authorization sender, FeatureGate features) {
        List<String> keys = changes.keySet().stream().filter(BrokerKeys.KEYS::isSecurity).sorted().toList();
        if (keys.isEmpty()) {
            return false;
        }
        Decision decision = sender.authorize(Operation.ALTER_SECURITY_CONFIGS, Resource.CLUSTER);
        if (!decision.isAllowed()) {
            throw decision.error().exception("The request would change or remove " + keys + ". " + decision.reason());
        }
        features.require(Feature.SECURITY, "Changing " + keys);
        if (!broker.isEmpty() && changes.get(AuthorizerKeys.MODE) != null) {
            throw new InvalidRequestException(AuthorizerKeys.MODE + " applies to the whole cluster. Set it as the default of all brokers");
        }
        return true;
    }
}
