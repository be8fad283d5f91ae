package org.milena.tests.store;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Classes that each fail a deployment. They are packed one by one. */
interface Mistakes {

    /** Has no scope, so CDI does not discover it. */
    class NoBean {
        @OnRecord(topic = "t", group = "g")
        void listen(String value) {
            throw new AssertionError(value);
        }
    }

    /** Has two mistakes that need no adapter to find. */
    @ApplicationScoped
    class Hidden {
        @Inject
        Sender<String> nowhere;

        @OnRecord(topic = "t", group = "g")
        private void listen(String value) {
            nowhere.send(value);
        }
    }

    /** CDI does not inherit the annotations of an interface. */
    interface Abstract {
        @OnRecord(topic = "t", group = "g")
        void listen(String value);
    }

    /** Would commit its work apart from the offset. */
    @ApplicationScoped
    class Nested {
        @OnRecord(topic = "t", group = "g")
        @Transactional(Transactional.TxType.REQUIRES_NEW)
        void listen(String value) {
            throw new AssertionError(value);
        }
    }

    /** JSON-B would write it as an empty object. */
    @ApplicationScoped
    class Opaque {
        @Inject
        @Topic("t")
        Sender<Opaque> sender;
    }
}
