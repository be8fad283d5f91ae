package org.milena.connector.ra;

/** Hands the adapter to applications in the same JVM. The result is not serializable, so a remote client cannot get it. */
public interface AdapterMBean {

    /** Returns an {@link org.milena.connector.spi.Adapter} of the adapter's class loader. */
    Object connect();
}
