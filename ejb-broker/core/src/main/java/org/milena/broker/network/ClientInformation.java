package org.milena.broker.network;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;

/**
 * Who the client of a connection is: what it says (KIP-511), and, as long as it has said nothing, the versions of the requests it uses. Written on
 * the connection's event loop and without garbage; others may see it a moment late.
 */
final class ClientInformation {

    /** Keys below this one tell clients apart. */
    private static final int KEYS = ApiKeys.INIT_PRODUCER_ID.id + 1;
    private static final int MAX_LENGTH = 100;

    private boolean named;
    private volatile String clientId;
    private volatile String software = "";
    private volatile String version = "";
    /** By API key, the highest version that was used, plus one. */
    private final byte[] versions = new byte[KEYS];

    /** To be told of every request. */
    void saw(Request request) {
        if (named || request.apiKey() == null) { // a relayed connection begins with the private requests of the relaying broker
            return;
        }
        if (clientId == null) {
            clientId = shortened(request.clientId());
        }
        ApiKeys key = request.apiKey();
        if (key == ApiKeys.API_VERSIONS && request.body() instanceof ApiVersionsRequest greeting && greeting.version() >= 3 && greeting.isValid()) {
            software = shortened(greeting.data().clientSoftwareName());
            version = shortened(greeting.data().clientSoftwareVersion());
            named = true;
        } else if (key != null && key.id < KEYS && versions[key.id] <= request.apiVersion()) {
            versions[key.id] = (byte) (request.apiVersion() + 1);
        }
    }

    /** What is kept for as long as the connection must not be of the client's size. */
    private static String shortened(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "…";
    }

    String clientId() {
        String id = clientId;
        return id == null ? "" : id;
    }

    String software() {
        return software;
    }

    String version() {
        return version;
    }

    byte[] versions() {
        return versions.clone();
    }
}
