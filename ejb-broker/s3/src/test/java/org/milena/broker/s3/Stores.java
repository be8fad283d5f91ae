package org.milena.broker.s3;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.platform.Resources;

/** Opens stores as a broker does, and provides content for them. */
final class Stores {

    private Stores() {
    }

    /** @param changes names and values in turn */
    static BrokerConfig config(Map<String, String> configs, String... changes) {
        Map<String, String> all = new HashMap<>(configs);
        all.put(RemoteStorageKeys.SYSTEM_ENABLE, "true");
        for (int i = 0; i < changes.length; i += 2) {
            all.put(changes[i], changes[i + 1]);
        }
        return BrokerConfig.of(all);
    }

    static ObjectStore open(Resources resources, Map<String, String> configs, String... changes) {
        return new JvmPlatform(Thread::new, null, null).openObjectStore(config(configs, changes), resources);
    }

    static ObjectStoreException failure(CompletableFuture<?> call) {
        try {
            throw new AssertionError("The call has returned " + call.join());
        } catch (CompletionException e) {
            return (ObjectStoreException) e.getCause();
        }
    }

    /** A segment of one repeated byte, which is never in memory. */
    static ObjectContent segment(long length) {
        return segment(length, () -> repeated(length, false));
    }

    /** Opens a stream. */
    interface Source {
        InputStream open() throws IOException;
    }

    static ObjectContent segment(long length, Source source) {
        return new ObjectContent() {
            @Override
            public long length() {
                return length;
            }

            @Override
            public InputStream open() throws IOException {
                return source.open();
            }

            @Override
            public boolean isLarge() {
                return true;
            }
        };
    }

    /** @param failsAtEnd whether it throws instead of ending */
    static InputStream repeated(long length, boolean failsAtEnd) {
        return new InputStream() {
            private long remaining = length;

            @Override
            public int read() throws IOException {
                return read(new byte[1], 0, 1) < 0 ? -1 : 'x';
            }

            @Override
            public int read(byte[] into, int offset, int wanted) throws IOException {
                if (remaining == 0 && failsAtEnd) {
                    throw new IOException("the disk has failed");
                }
                int count = (int) Math.min(wanted, remaining);
                Arrays.fill(into, offset, offset + count, (byte) 'x');
                remaining -= count;
                return count == 0 && wanted > 0 ? -1 : count;
            }
        };
    }
}
