package org.milena.tests.outage;

import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.nio.charset.StandardCharsets;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Gives the record "slow" a short transaction timeout. A deserializer runs on the delivery's thread before its transaction begins. */
public class TimeoutSetter {

    public String deserialize(String topic, byte[] data) throws NamingException, SystemException {
        String value = new String(data, StandardCharsets.UTF_8);
        String name = System.getProperty("jboss.home.dir") != null ? "java:/TransactionManager" : "java:appserver/TransactionManager";
        InitialContext.<TransactionManager>doLookup(name).setTransactionTimeout(value.equals("slow") ? 1 : 0);
        return value;
    }
}
