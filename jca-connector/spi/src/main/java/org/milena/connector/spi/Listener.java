package org.milena.connector.spi;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A method of an application that receives records. The adapter calls it on several threads at once. */
public interface Listener {

    /** Unique within the application. */
    String name();

    /** The class and the method, for operators. */
    String method();

    Class<?> beanClass();

    Type keyType();

    Type valueType();

    boolean isBatch();

    Map<String, String> properties();

    /** The annotation by which the method would leave the transaction of its delivery, or null. */
    String transactionConflict();

    /**
     * Runs a delivery on this thread, in the application's contexts. An exception before the delivery has begun postpones it.
     *
     * @param delivery begins the transaction, calls {@link #call} and ends the transaction. It returns the failure, or null
     */
    void runInContext(List<Incoming> records, Supplier<Throwable> delivery);

    /** Calls the method, and throws what it throws. */
    void call(List<Incoming> records) throws Exception;
}
