package org.milena.broker.api.application;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import org.milena.broker.api.TransactionCoordination;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.api.security.QuotaOperations;

/** The CDI beans that stand for the broker's enterprise beans in an application. */
@Dependent
class BrokerBeans {

    @Produces
    @ApplicationScoped
    static TopicOperations topics() {
        return BeanProxy.of(TopicOperations.class);
    }

    @Produces
    @ApplicationScoped
    static RecordOperations records() {
        return BeanProxy.of(RecordOperations.class);
    }

    @Produces
    @ApplicationScoped
    static GroupOperations groups() {
        return BeanProxy.of(GroupOperations.class);
    }

    @Produces
    @ApplicationScoped
    static ShareGroupOperations shareGroups() {
        return BeanProxy.of(ShareGroupOperations.class);
    }

    @Produces
    @ApplicationScoped
    static TransactionOperations transactions() {
        return BeanProxy.of(TransactionOperations.class);
    }

    @Produces
    @ApplicationScoped
    static BrokerOperations brokers() {
        return BeanProxy.of(BrokerOperations.class);
    }

    @Produces
    @ApplicationScoped
    static JmsOperations jms() {
        return BeanProxy.of(JmsOperations.class);
    }

    @Produces
    @ApplicationScoped
    static AclOperations acls() {
        return BeanProxy.of(AclOperations.class);
    }

    @Produces
    @ApplicationScoped
    static QuotaOperations quotas() {
        return BeanProxy.of(QuotaOperations.class);
    }

    @Produces
    @ApplicationScoped
    static TransactionCoordination coordination() {
        return BeanProxy.of(TransactionCoordination.class, "TransactionCoordinator");
    }
}
