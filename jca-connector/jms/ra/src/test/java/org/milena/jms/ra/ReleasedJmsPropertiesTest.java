package org.milena.jms.ra;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.milena.testing.release.AdapterProperties;

/** The adapter, factory, activation and destination properties that an application could set with a release keep their types and defaults. */
class ReleasedJmsPropertiesTest {

    @Test
    void thePropertiesAreCompatible() throws Exception {
        AdapterProperties.of(Path.of("../rar/src/main/rar/META-INF/ra.xml")).assertCompatibleWith("properties", "0.4", "0.5");
    }
}
