package org.milena.cdi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * On a CDI bean or a class of a web module: creates a topic at deployment, unless it exists. An existing topic is not changed, and its
 * differences are logged. The config {@code milena.connector.topic.NAME.ATTRIBUTE} overrides an attribute.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(DeclareTopic.List.class)
public @interface DeclareTopic {

    /** The name of the topic. The config attribute {@code topic} creates it under another one. */
    String name();

    /** -1 selects the broker's default. */
    int partitions() default -1;

    /** -1 selects the broker's default. */
    int replicationFactor() default -1;

    /** Topic configs, each as {@code name=value}. */
    String[] configs() default {};

    /** Holds several declarations on one class. */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface List {
        DeclareTopic[] value();
    }
}
