package org.milena.connect.runtime;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.runtime.AbstractWorkerSourceTask;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConnector;
import org.apache.kafka.connect.storage.OffsetBackingStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the offset stores of a worker's source connectors and tasks. A store whose stop is interrupted never closes its admin client, whose thread
 * would outlive the deployment. Kafka offers no access to the stores, so this reads private fields.
 */
final class ConnectorOffsetStores {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectorOffsetStores.class);

    private ConnectorOffsetStores() {
    }

    /** Call it before the stop, which makes the worker forget its connectors and tasks. */
    static List<OffsetBackingStore> of(Worker worker) {
        List<OffsetBackingStore> stores = new ArrayList<>();
        try {
            collect(read(Worker.class, "connectors", worker), WorkerConnector.class, stores);
            collect(read(Worker.class, "tasks", worker), AbstractWorkerSourceTask.class, stores);
        } catch (ReflectiveOperationException e) {
            LOG.warn("The offset stores of the connectors cannot be found. An interrupted stop may leave their threads running.", e);
        }
        return stores;
    }

    private static void collect(Object owners, Class<?> type, List<OffsetBackingStore> stores) throws ReflectiveOperationException {
        for (Object owner : ((Map<?, ?>) owners).values()) {
            if (type.isInstance(owner) && read(type, "offsetStore", owner) instanceof OffsetBackingStore store) {
                stores.add(store);
            }
        }
    }

    private static Object read(Class<?> type, String name, Object owner) throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
