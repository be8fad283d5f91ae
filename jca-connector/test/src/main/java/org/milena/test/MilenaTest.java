package org.milena.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class and its nested classes a {@link TestBroker}, as a parameter of constructors, test methods and lifecycle methods. While the class
 * runs, the broker's {@link TestBroker#applicationProperties} are system properties.
 *
 * <p>By default, all classes of a JVM share one broker, and therefore its topics and groups.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(MilenaTestExtension.class)
public @interface MilenaTest {

    /** Broker configs, each as {@code name=value}. A class with configs has its own broker. */
    String[] configs() default {};

    /** With false, the class has its own broker even without configs. */
    boolean shared() default true;
}
