package org.milena.connector.spi;

/** The standalone resource adapter of an application server. */
public interface Adapter {

    /** The MBean that exists while the adapter runs. */
    String MBEAN = "org.milena.connector:type=Adapter";
    /** The operation of {@link #MBEAN} that returns the adapter. */
    String OPERATION = "connect";

    /**
     * Begins to serve a module of an application. This and the methods of the result are called in the application's naming context.
     *
     * @param name    identifies the application to operators
     * @param classes loads the module's classes, and selects its MicroProfile Config
     */
    Application open(String name, ClassLoader classes);
}
