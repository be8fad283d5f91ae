package org.milena.broker.log;

/**
 * Whether this broker's machine went down without notice: records that it had acknowledged may not have reached the disk. That stays so, through any
 * number of starts, until a controller has heard of it.
 */
public interface LastStop {

    /** True when all is there: the broker stopped by itself, or only its process ended. */
    boolean isIntact();

    /** A controller has reckoned with what may be lost. The logs count as intact from now on, so that later controllers trust them. */
    void reckonedWith();

    /** Which incarnation last used each log directory. */
    IncarnationMarks incarnations();
}
