package org.milena.sql.engine.flink;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The jars that a job carries to an external Flink. */
class JobJarsTest {
    private static final String CLASS_PATH = String.join(File.pathSeparator, "/engine/avro.jar", "/engine/milena-common-0.4.0.jar");

    @Test
    void anOperatorsListGainsOnlyTheJarThatEarlierReleasesLacked() {
        assertThat(ExternalFlink.withCommonJar(List.of("file:/own/engine.jar"), CLASS_PATH))
                .containsExactly("file:/own/engine.jar", "file:/engine/milena-common-0.4.0.jar");
        assertThat(ExternalFlink.withCommonJar(List.of("file:/own/milena-common.jar"), CLASS_PATH)).containsExactly("file:/own/milena-common.jar");
    }
}
