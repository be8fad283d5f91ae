package org.milena.tests.schemas;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.resource.ConnectionFactoryDefinition;
import jakarta.resource.spi.TransactionSupport.TransactionSupportLevel;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecordBuilder;
import org.jboss.ejb3.annotation.ResourceAdapter;
import org.milena.connector.InboundRecord;
import org.milena.connector.MilenaConnection;
import org.milena.connector.MilenaConnectionFactory;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordListener;

/** Forwards each text as an Avro record. */
@MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "groupId", propertyValue = "avro-sender"),
        @ActivationConfigProperty(propertyName = "topics", propertyValue = "greetings")})
@ResourceAdapter("#milena-connector.rar")
@ConnectionFactoryDefinition(name = AvroSender.FACTORY, interfaceName = "org.milena.connector.MilenaConnectionFactory",
        resourceAdapter = "#milena-connector", transactionSupport = TransactionSupportLevel.XATransaction,
        properties = {"valueFormat=avro", "autoRegisterSchemas=true"})
public class AvroSender implements RecordListener<String, String> {

    static final String FACTORY = "java:app/milena/avro";

    private static final Schema GREETING = SchemaBuilder.record("Greeting").fields().requiredString("text").endRecord();

    @Resource(lookup = FACTORY)
    private MilenaConnectionFactory milena;

    @Override
    public void onRecord(InboundRecord<String, String> record) throws Exception {
        try (MilenaConnection connection = milena.getConnection()) {
            connection.send(OutboundRecord.to("greetings-avro").valueObject(new GenericRecordBuilder(GREETING).set("text", record.value()).build()));
        }
    }
}
