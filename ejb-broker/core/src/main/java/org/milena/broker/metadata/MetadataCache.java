package org.milena.broker.metadata;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Holds the current {@link MetadataImage}. Reading never blocks; changes are published by one thread at a time. */
public final class MetadataCache {

    /** Told of new images, on the publishing thread, before the change is acknowledged to whoever asked for it. */
    public interface Listener {
        void changed(MetadataImage before, MetadataImage after);
    }

    private final List<Listener> followers = new CopyOnWriteArrayList<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile MetadataImage image;
    private volatile MetadataImage newest;

    public MetadataCache(MetadataImage first) {
        image = first;
        newest = first;
    }

    public MetadataImage image() {
        return image;
    }

    /** The next {@link #image} while its followers hear of it: a broker that leads no longer can say by it who does. */
    public MetadataImage newest() {
        return newest;
    }

    /** It hears of every image before anybody sees it, in the order of their coming: so that a client that is shown a leader finds one. */
    public void addFollower(Listener follower) {
        followers.add(follower);
    }

    /** It hears of each image that shows something else than the one before. */
    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    public synchronized void publish(MetadataImage next) {
        MetadataImage before = image;
        newest = next;
        followers.forEach(f -> f.changed(before, next));
        image = next;
        if (!next.showsTheSameAs(before)) {
            listeners.forEach(l -> l.changed(before, next));
        }
    }
}
