package org.milena.broker.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.milena.broker.resource.JavaProcess;
import org.milena.broker.testing.Logged;

class CacheSizeCheckTest {

    private static final long GIB = 1L << 30;

    private static List<String> warnings(long totalMemory, long... sizes) {
        try (Logged logged = new Logged(CacheSizeCheck.class.getName())) {
            LongStream.of(sizes).forEach(new CacheSizeCheck(totalMemory, GIB)::check);
            return logged.messages();
        }
    }

    @Test
    void aSizeThatDoesNotFitIsReportedOncePerChange() {
        assertThat(warnings(3 * GIB, 4 * GIB, 4 * GIB, GIB, 4 * GIB)).hasSize(2)
                .allSatisfy(message -> assertThat(message).contains("cache (4096 MiB)", "heap (1024 MiB)", "container (3072 MiB)"));
    }

    @Test
    void theLargestSizeExceedsThisMachine() {
        assertThat(warnings(JavaProcess.totalMemory(), Long.MAX_VALUE)).hasSize(1);
    }

    @Test
    void nothingElseIsReported() {
        assertThat(warnings(3 * GIB, 2 * GIB)).as("a size that fits").isEmpty();
        assertThat(warnings(GIB / 2, 0)).as("a disabled cache").isEmpty();
        assertThat(warnings(-1, GIB)).as("unknown memory").isEmpty();
    }
}
