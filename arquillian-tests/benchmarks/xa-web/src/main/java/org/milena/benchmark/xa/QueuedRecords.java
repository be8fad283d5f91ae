package org.milena.benchmark.xa;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.resource.AdministeredObjectDefinition;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/** Milena's work queue: a share group on one partition. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = QueuedRecords.TOPIC),
        @ActivationConfigProperty(propertyName = "groupType", propertyValue = "share"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = QueuedRecords.TOPIC),
        @ActivationConfigProperty(propertyName = "valueType", propertyValue = "byte[]"),
        @ActivationConfigProperty(propertyName = "maxConcurrency", propertyValue = QueuedRecords.WORKERS)})
@AdministeredObjectDefinition(name = "java:app/topics/work", className = "org.milena.connector.ra.DeclaredTopic",
        resourceAdapter = "#milena-connector", properties = {"topic=" + QueuedRecords.TOPIC, "partitions=1"})
public class QueuedRecords implements RecordListener<String, byte[]> {

    static final String TOPIC = "work";
    static final String WORKERS = "32";
    /** Stands for a call to another service. */
    static final long WORK_MS = 10;

    @EJB
    private Rows rows;
    @EJB
    private Deliveries deliveries;

    @Override
    public void onRecord(InboundRecord<String, byte[]> record) throws Exception {
        Thread.sleep(WORK_MS);
        rows.insert(Message.id(record.value()));
        deliveries.count(1);
    }
}
