package org.milena.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Marks a top-level test class that needs all cores, such as a load test or a test with real deadlines. While it runs, no other test class of this
 * checkout runs, in any module or fork. Waiting for that leaves cores idle, so use it sparingly.
 *
 * @see MachineSharing
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Isolated
@Tag("needs-machine")
public @interface NeedsMachine {
}
