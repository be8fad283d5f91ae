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
    private static final int MAX_STRING_LENGTH = 100;

    private boolean hasSoftwareName;
    private volatile String clientId;
    private volatile String softwareName = "";
    private volatile String softwareVersion = "";
    /** By API key, the highest version that was used plus one, so that 0 means an unused API. */
    private final byte[] apiVersionsPlusOne = new byte[TRACKED_KEYS];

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
            softwareName = truncate(apiVersions.data().clientSoftwareName());
            softwareVersion = truncate(apiVersions.data().clientSoftwareVersion());
            hasSoftwareName = true;
        } else if (key != null && key.id < TRACKED_KEYS && apiVersionsPlusOne[key.id] <= request.apiVersion()) {
            apiVersionsPlusOne[key.id] = (byte) (request.apiVersion() + 1);
        }
    }

    /** Limits the length of a string from the client, because it is kept for the life of the connection. */
    private static String truncate(String text) {
        return text.length() <= MAX_STRING_LENGTH ? text : text.substring(0, MAX_STRING_LENGTH) + "…";
    }

    /** Returns the client id of the first Kafka request; "" if there has been none. */
    String clientId() {
        String id = clientId;
        return id == null ? "" : id;
    }

    /** Returns the software name from the ApiVersions request; "" if the client has reported none. */
    String softwareName() {
        return softwareName;
    }

    /** Returns the software version from the ApiVersions request; "" if the client has reported none. */
    String softwareVersion() {
        return softwareVersion;
    }

    /** Returns a copy of the array that holds, by API key, the highest version used plus one; 0 for an unused API. */
    byte[] apiVersionsPlusOne() {
        return apiVersionsPlusOne.clone();
    }
}
