package org.milena.service;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.runtime.ObjectMethods;
import java.util.List;

/** Up to JDK 17, static method handles of the JDK keep the last record class whose methods were linked, and its class loader (JDK-8078641). */
public final class RecordMethods {

    private RecordMethods() {
    }

    /** Makes the handles refer to a class of the JDK instead. Call it last of all. */
    public static void release() {
        for (String method : List.of("equals", "hashCode", "toString")) {
            try {
                ObjectMethods.bootstrap(MethodHandles.lookup(), method, MethodHandle.class, String.class, "it", MethodHandles.identity(String.class));
            } catch (Throwable e) { // as the JDK declares it
                System.getLogger(RecordMethods.class.getName()).log(System.Logger.Level.DEBUG, "This JDK may keep the deployment's class loader", e);
            }
        }
    }
}
