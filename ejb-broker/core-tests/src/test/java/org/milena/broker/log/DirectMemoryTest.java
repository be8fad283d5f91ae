package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how much direct memory file I/O leaves allocated. The JDK does not release that memory until the thread ends. */
class DirectMemoryTest {

    private static final int BYTES = 48 << 20;

    @TempDir
    private Path directory;

    private static long directMemoryUsed() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream().filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }

    /** The log uses large heap buffers to write a recompressed batch and to read a large batch for compaction. */
    @Test
    void ioWithALargeHeapBufferUsesLittleDirectMemory() throws Exception {
        byte[] content = new byte[BYTES];
        new Random(7).nextBytes(content);
        FutureTask<Long> growth = new FutureTask<>(() -> {
            long before = directMemoryUsed();
            try (Disk.Handle file = new NioDisk().open(directory.resolve("large"), Disk.Mode.CREATE)) {
                ByteBuffer written = ByteBuffer.wrap(content, 100, BYTES - 200);
                file.write(written, 5);
                assertThat(written.position()).isEqualTo(written.limit()).isEqualTo(BYTES - 100);

                ByteBuffer read = ByteBuffer.allocate(BYTES).position(100);
                assertThat(file.read(read, 5)).isEqualTo(BYTES - 200);
                assertThat(read.limit()).isEqualTo(BYTES);
                assertThat(read.flip().position(100)).isEqualTo(ByteBuffer.wrap(content, 100, BYTES - 200));
            }
            return directMemoryUsed() - before;
        });
        Thread thread = new Thread(growth);
        thread.start();
        assertThat(growth.get()).isLessThan(BYTES / 8);
        thread.join();
    }
}
