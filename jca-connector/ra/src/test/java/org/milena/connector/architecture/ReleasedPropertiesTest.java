package org.milena.connector.architecture;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.milena.testing.release.AdapterProperties;

/** The adapter, factory, activation and topic properties that an application could set with a release keep their types and defaults. */
class ReleasedPropertiesTest {

    @Test
    void thePropertiesAreCompatible() throws Exception {
        AdapterProperties.of(Path.of("../rar/src/main/rar/META-INF/ra.xml")).assertCompatibleWith("properties", "0.3", "0.4", "0.5");
    }
}
