package org.milena.cdi;

import java.util.List;

/** The {@link OnRecord} methods of this application on this server. Inject it to pause, resume or observe them. Thread-safe. */
public interface Listeners {

    /** @throws IllegalArgumentException if no listener has this name */
    ListenerControl get(String name);

    List<ListenerControl> all();
}
