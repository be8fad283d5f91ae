package org.milena.broker.network;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;

/**
 * Identifies the client of a connection by the software name and version that it reports (KIP-511) or, until it does, by the API versions that it
 * uses. It is updated on the connection's event loop, without allocating per request. Other threads may read slightly stale values.
 */
final class ClientInformation {

    /** Versions are recorded only for the API keys up to InitProducerId, which suffice to tell client libraries apart. */
    private static final int TRACKED_KEYS = ApiKeys.INIT_PRODUCER_ID.id + 1;
    private static final int MAX_LENGTH = 100;

    private boolean hasSoftwareName;
    private volatile String clientId;
    private volatile String software = "";
    private volatile String version = "";
    /** By API key, the highest version that was used plus one, so that 0 means an unused API. */
    private final byte[] versions = new byte[TRACKED_KEYS];

    /** Must be called for every request of the connection. */
    void onRequest(Request request) {
        // Milena's private APIs have no Kafka API key. Another broker sends them first when it opens a connection on behalf of an application.
        if (hasSoftwareName || request.apiKey() == null) {
            return;
        }
        if (clientId == null) {
            clientId = truncate(request.clientId());
        }
        ApiKeys key = request.apiKey();
        if (key == ApiKeys.API_VERSIONS && request.body() instanceof ApiVersionsRequest apiVersions && apiVersions.version() >= 3
                && apiVersions.isValid()) {
            software = truncate(apiVersions.data().clientSoftwareName());
            version = truncate(apiVersions.data().clientSoftwareVersion());
            hasSoftwareName = true;
        } else if (key != null && key.id < TRACKED_KEYS && versions[key.id] <= request.apiVersion()) {
            versions[key.id] = (byte) (request.apiVersion() + 1);
        }
    }

    /** Limits the length of a string from the client, because it is kept for the life of the connection. */
    private static String truncate(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "…";
    }

    /** Returns the client id of the first Kafka request; "" if there has been none. */
    String clientId() {
        String id = clientId;
        return id == null ? "" : id;
    }

    /** Returns the software name from the ApiVersions request; "" if the client has reported none. */
    String software() {
        return software;
    }

    /** Returns the software version from the ApiVersions request; "" if the client has reported none. */
    String version() {
        return version;
    }

    /** Returns a copy of the array that holds, by API key, the highest version used plus one; 0 for an unused API. */
    byte[] versions() {
        return versions.clone();
    }
}
