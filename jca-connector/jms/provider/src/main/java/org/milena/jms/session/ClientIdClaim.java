package org.milena.jms.session;

import jakarta.jms.JMSException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ClientException;
import org.milena.client.JmsCatalog;
import org.milena.jms.error.JmsErrors;

/** Keeps a client id for one connection. The broker forgets a claim that is not renewed, and all claims when it restarts. */
final class ClientIdClaim {

    private static final Logger LOG = System.getLogger(ClientIdClaim.class.getName());

    private static final long RENEWAL_SECONDS = 10;

    private final JmsCatalog catalog;
    private final String clientId;
    private final String owner;
    private final CountDownLatch released = new CountDownLatch(1);

    private ClientIdClaim(JmsClient client, String clientId) {
        this.catalog = client.catalog();
        this.clientId = clientId;
        this.owner = client.newId();
    }

    /** @param lost is called if another connection has taken the id while the broker was not reachable */
    static ClientIdClaim take(JmsClient client, String clientId, Consumer<JMSException> lost) throws JMSException {
        ClientIdClaim claim = new ClientIdClaim(client, clientId);
        try {
            claim.catalog.claimClientId(clientId, claim.owner);
        } catch (ClientException e) {
            throw JmsErrors.of(e);
        }
        client.threads().execute(() -> claim.renewUntilReleased(lost));
        return claim;
    }

    private void renewUntilReleased(Consumer<JMSException> lost) {
        try {
            while (!released.await(RENEWAL_SECONDS, TimeUnit.SECONDS)) {
                try {
                    catalog.claimClientId(clientId, owner);
                    if (released.getCount() == 0) { // the renewal may have overtaken the release
                        release();
                    }
                } catch (ClientException e) {
                    if (e.error() == Errors.DUPLICATE_RESOURCE && released.getCount() > 0) {
                        lost.accept(JmsErrors.of(e));
                        return;
                    }
                    LOG.log(Level.DEBUG, "Client id " + clientId + " cannot be renewed now", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void release() {
        released.countDown();
        try {
            catalog.releaseClientId(clientId, owner);
        } catch (ClientException e) {
            LOG.log(Level.DEBUG, "Client id " + clientId + " cannot be released, and will expire", e);
        }
    }
}
