package org.milena.broker.handler;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.protocol.PrivateApiKey;

/** The key of an API and the versions that this broker serves. */
public sealed interface ApiSpec {

    static Kafka of(ApiKeys key, int minVersion, int maxVersion) {
        return new Kafka(key, (short) minVersion, (short) maxVersion, (short) maxVersion);
    }

    /** All stable versions that kafka-clients knows. */
    static Kafka of(ApiKeys key) {
        return of(key, key.oldestVersion(), key.latestVersion(false));
    }

    static Private of(PrivateApiKey key) {
        return new Private(key);
    }

    short id();

    /** Null for a private API. */
    ApiKeys kafkaKey();

    /** The name in the protocol's documentation and in the audit log, such as {@code CreateTopics}. */
    String name();

    short minVersion();

    short maxVersion();

    /** The version in which a request that was built inside the server is served. Such requests identify topics by name. */
    short versionOf(ApiMessage request);

    short responseHeaderVersion(short version);

    /** Whether ApiVersions lists this API for a client that reports this software name. */
    boolean isAdvertisedTo(String clientSoftware);

    default boolean supports(short version) {
        return version >= minVersion() && version <= maxVersion();
    }

    /** One of Kafka's APIs. */
    record Kafka(ApiKeys kafkaKey, short minVersion, short maxVersion, short lastVersionWithTopicNames) implements ApiSpec {

        /** From this version on, requests identify topics by id only. */
        public Kafka topicIdsSince(int version) {
            return new Kafka(kafkaKey, minVersion, maxVersion, (short) (version - 1));
        }

        @Override
        public short id() {
            return kafkaKey.id;
        }

        @Override
        public String name() {
            return kafkaKey.name;
        }

        @Override
        public short versionOf(ApiMessage request) {
            return lastVersionWithTopicNames;
        }

        @Override
        public short responseHeaderVersion(short version) {
            return kafkaKey.responseHeaderVersion(version);
        }

        @Override
        public boolean isAdvertisedTo(String clientSoftware) {
            return true;
        }

        @Override
        public String toString() {
            return kafkaKey.toString();
        }
    }

    /** One of Milena's private APIs, in all its versions. */
    record Private(PrivateApiKey key) implements ApiSpec {

        @Override
        public short id() {
            return key.id();
        }

        @Override
        public ApiKeys kafkaKey() {
            return null;
        }

        @Override
        public String name() {
            return key.apiName();
        }

        @Override
        public short minVersion() {
            return key.oldestVersion();
        }

        @Override
        public short maxVersion() {
            return key.latestVersion();
        }

        @Override
        public short versionOf(ApiMessage request) {
            return request.lowestSupportedVersion();
        }

        @Override
        public short responseHeaderVersion(short version) {
            return PrivateApiKey.RESPONSE_HEADER_VERSION;
        }

        @Override
        public boolean isAdvertisedTo(String clientSoftware) {
            return key.isAdvertisedTo(clientSoftware);
        }

        @Override
        public String toString() {
            return name();
        }
    }
}
