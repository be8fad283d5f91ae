package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.Method;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.milena.connector.BatchListener;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;
import org.milena.connector.spi.Listener;

/** Does for a listener method what the application server does for a message-driven bean: it begins and ends the transaction of each delivery. */
final class MethodEndpoints implements MessageEndpointFactory {

    private final Listener listener;
    private final String name;
    private final Class<?> beanClass;
    /** Both are null if the listener is not transactional. */
    private final UserTransaction transaction;
    private final TransactionManager manager;

    /** Must be created in the application's naming context. */
    MethodEndpoints(String application, Listener listener, boolean transactional) {
        this.listener = listener;
        this.name = application + "/" + listener.name();
        this.beanClass = listener.beanClass();
        this.transaction = transactional ? ServerTransactions.user() : null;
        this.manager = transactional ? ServerTransactions.manager() : null;
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource resource) {
        return new Endpoint(resource);
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource resource, long timeoutMs) {
        return createEndpoint(resource);
    }

    @Override
    public boolean isDeliveryTransacted(Method method) {
        return transaction != null;
    }

    @Override
    public String getActivationName() {
        return name;
    }

    @Override
    public Class<?> getEndpointClass() {
        return beanClass;
    }

    /** Used by one thread. */
    private final class Endpoint implements MessageEndpoint, RecordListener<Object, Object>, BatchListener<Object, Object> {

        private final XAResource resource;
        private boolean returned;

        private Endpoint(XAResource resource) {
            this.resource = resource;
        }

        @Override
        public void beforeDelivery(Method method) throws ResourceException {
            returned = false;
            try {
                transaction.begin();
                if (!manager.getTransaction().enlistResource(resource)) {
                    throw new ResourceException("The transaction manager did not enlist the delivery. Its log has the cause");
                }
            } catch (NotSupportedException | RollbackException | SystemException e) {
                throw new ResourceException("The transaction of a delivery cannot be begun", e);
            }
        }

        @Override
        public void onRecord(InboundRecord<Object, Object> record) throws Exception {
            onRecords(List.of(record));
        }

        @Override
        public void onRecords(List<InboundRecord<Object, Object>> records) throws Exception {
            listener.call(IncomingRecord.of(records));
            returned = true;
        }

        @Override
        public void afterDelivery() throws ResourceException {
            try {
                int status = transaction.getStatus();
                if (returned && status == Status.STATUS_ACTIVE) {
                    commit();
                } else if (status != Status.STATUS_NO_TRANSACTION) {
                    transaction.rollback();
                }
            } catch (RollbackException | HeuristicMixedException | HeuristicRollbackException | SystemException e) {
                throw new ResourceException(e);
            }
        }

        private void commit() throws RollbackException, HeuristicMixedException, HeuristicRollbackException, SystemException, ResourceException {
            PayaraPrepare prepare = PayaraPrepare.isNeeded() ? PayaraInvocation.read(() -> PayaraPrepare.watch(manager.getTransaction())) : null;
            try {
                transaction.commit();
            } catch (RollbackException e) {
                XAException refusal = prepare == null ? null : PayaraInvocation.read(prepare::failure);
                if (refusal != null) {
                    throw new ResourceException(refusal);
                }
                throw e;
            }
        }

        @Override
        public void release() {
            // The bean belongs to its CDI context.
        }
    }
}
