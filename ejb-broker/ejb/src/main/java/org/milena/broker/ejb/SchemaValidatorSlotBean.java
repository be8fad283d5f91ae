package org.milena.broker.ejb;

import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import org.milena.broker.Broker;
import org.milena.broker.api.registry.SchemaValidator;
import org.milena.broker.api.registry.SchemaValidatorSlot;

/** Lets the schema registry install its validator in the broker. */
@Startup
@Singleton(name = "SchemaValidatorSlot")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SchemaValidatorSlotBean implements SchemaValidatorSlot {

    @Inject
    Parts parts;

    @Override
    public void install(SchemaValidator validator) {
        parts.get(Broker.class).schemaValidatorSlot().install(validator);
    }
}
