package org.milena.benchmark.xa;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.resource.AdministeredObjectDefinition;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/** Milena's work queue with order per key: a share group on one partition. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = OrderedRecords.TOPIC),
        @ActivationConfigProperty(propertyName = "groupType", propertyValue = "share"),
        @ActivationConfigProperty(propertyName = "orderByKey", propertyValue = "true"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = OrderedRecords.TOPIC),
        @ActivationConfigProperty(propertyName = "valueType", propertyValue = "byte[]"),
        @ActivationConfigProperty(propertyName = "maxConcurrency", propertyValue = QueuedRecords.WORKERS)})
@AdministeredObjectDefinition(name = "java:app/topics/ordered", className = "org.milena.connector.ra.DeclaredTopic",
        resourceAdapter = "#milena-connector", properties = {"topic=" + OrderedRecords.TOPIC, "partitions=1"})
public class OrderedRecords implements RecordListener<String, byte[]> {

    static final String TOPIC = "ordered";

    @EJB
    private OrderedWork work;

    @Override
    public void onRecord(InboundRecord<String, byte[]> record) throws Exception {
        work.process(Message.id(record.value()));
    }
}
