package org.milena.tests.schemas;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import org.apache.avro.generic.GenericRecord;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.InboundRecord;
import org.milena.connector.MilenaConnection;
import org.milena.connector.MilenaConnectionFactory;
import org.milena.connector.RecordListener;

/** Forwards each Avro record as JSON text. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = "avro-receiver"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = "greetings-avro"),
        @ActivationConfigProperty(propertyName = "valueFormat", propertyValue = "avro")})
@ResourceAdapter("#milena-connector.rar")
public class AvroReceiver implements RecordListener<String, GenericRecord> {

    @Resource(lookup = AvroSender.FACTORY)
    private MilenaConnectionFactory milena;

    @Override
    public void onRecord(InboundRecord<String, GenericRecord> record) throws Exception {
        try (MilenaConnection connection = milena.getConnection()) {
            connection.send("greetings-json", record.value().toString());
        }
    }
}
