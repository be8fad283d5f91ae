package org.milena.broker.controller.config;

import java.util.HashMap;
import java.util.Map;
import org.milena.broker.acl.AclSet;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.MetadataKinds;

/**
 * Chooses between the ACLs and security configs of the database and those of the copy in the log directories. Either can be stale: the database
 * after a restore, and the copy after its broker was offline. The higher {@linkplain AclSet#revision revision} prevails, so neither brings back a
 * deleted ACL or an earlier mode. All maps are in the stored form: type → name → entries.
 */
final class SecurityBackup {

    private SecurityBackup() {
    }

    static long revision(Map<String, Map<String, Map<String, String>>> resources) {
        return Long.parseLong(resources.getOrDefault(AclMetadata.TYPE, Map.of()).getOrDefault(AclMetadata.NAME, Map.of())
                .getOrDefault(AclSet.REVISION_KEY, "0"));
    }

    /** The resources of {@code base}, but with the ACLs and the security configs of {@code newer}. */
    static Map<String, Map<String, Map<String, String>>> merge(Map<String, Map<String, Map<String, String>>> base,
                                                               Map<String, Map<String, Map<String, String>>> newer) {
        String brokerType = MetadataKinds.BROKER_CONFIGS.type();
        Map<String, Map<String, String>> brokers = new HashMap<>();
        copyConfigs(base.getOrDefault(brokerType, Map.of()), false, brokers);
        copyConfigs(newer.getOrDefault(brokerType, Map.of()), true, brokers);
        Map<String, Map<String, Map<String, String>>> merged = new HashMap<>(base);
        merged.put(brokerType, brokers);
        merged.put(AclMetadata.TYPE, newer.getOrDefault(AclMetadata.TYPE, Map.of()));
        return merged;
    }

    private static void copyConfigs(Map<String, Map<String, String>> from, boolean security, Map<String, Map<String, String>> to) {
        from.forEach((broker, configs) -> configs.forEach((key, value) -> {
            if (BrokerKeys.KEYS.isSecurity(key) == security) {
                to.computeIfAbsent(broker, name -> new HashMap<>()).put(key, value);
            }
        }));
    }
}
