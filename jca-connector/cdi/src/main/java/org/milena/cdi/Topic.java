package org.milena.cdi;

import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Qualifier;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the topic of an injected {@link Sender}. The config {@code milena.connector.sender.NAME.ATTRIBUTE} overrides an attribute. */
@Qualifier
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.PARAMETER, ElementType.METHOD, ElementType.TYPE})
public @interface Topic {

    /** The topic. Its config attribute is {@code topic}. */
    @Nonbinding String value();

    /** The sender's name in the config. The default is {@link #value}. */
    @Nonbinding String name() default "";

    /** With false, a send is complete when it returns, even if the caller's transaction rolls back. Apache Kafka needs false. */
    @Nonbinding boolean transactional() default true;

    /** Properties of a connection factory, each as {@code name=value}, such as {@code compressionType=zstd}. */
    @Nonbinding String[] properties() default {};
}
