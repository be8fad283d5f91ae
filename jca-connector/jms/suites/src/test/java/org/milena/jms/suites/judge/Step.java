package org.milena.jms.suites.judge;

import jakarta.jms.Session;
import java.util.Locale;

/** One line of a program. Sessions and consumers have numbers, which a program does not use again. */
sealed interface Step {

    /** A destination. */
    enum Target {
        QUEUE_1, QUEUE_2, TOPIC
    }

    /** What a consumer reads. */
    enum Source {
        QUEUE_1(Target.QUEUE_1), QUEUE_2(Target.QUEUE_2), TOPIC(Target.TOPIC), DURABLE(Target.TOPIC), SHARED_DURABLE(Target.TOPIC),
        SHARED(Target.TOPIC);

        final Target target;

        Source(Target target) {
            this.target = target;
        }

        boolean isQueue() {
            return target != Target.TOPIC;
        }

        boolean isDurable() {
            return this == DURABLE || this == SHARED_DURABLE;
        }
    }

    /** A session's mode. */
    enum Mode {
        AUTO(Session.AUTO_ACKNOWLEDGE), CLIENT(Session.CLIENT_ACKNOWLEDGE), TRANSACTED(Session.SESSION_TRANSACTED),
        /** It is always in a branch, which commits in two phases. */
        XA(Session.SESSION_TRANSACTED);

        final int value;

        Mode(int value) {
            this.value = value;
        }

        boolean isTransacted() {
            return value == Session.SESSION_TRANSACTED;
        }
    }

    /** How a session ends its work. */
    enum Ending {
        COMMIT, ROLLBACK, ACKNOWLEDGE, RECOVER, CLOSE
    }

    /** Where the provider puts the messages that it cannot deliver. */
    enum Bin {
        DEAD_LETTERS, EXPIRED
    }

    record OpenSession(int session, Mode mode) implements Step {
        @Override
        public String toString() {
            return "s" + session + " = session " + mode;
        }
    }

    record End(int session, Ending ending) implements Step {
        @Override
        public String toString() {
            return "s" + session + "." + ending.name().toLowerCase(Locale.ROOT);
        }
    }

    record Send(int session, Target target, Note note) implements Step {
        @Override
        public String toString() {
            return "s" + session + ".send " + note + " to " + target;
        }
    }

    record OpenConsumer(int consumer, int session, Source source, Filter filter) implements Step {
        @Override
        public String toString() {
            return "c" + consumer + " = s" + session + ".consumer of " + source + filter.clause();
        }
    }

    record CloseConsumer(int consumer) implements Step {
        @Override
        public String toString() {
            return "c" + consumer + ".close";
        }
    }

    record Receive(int consumer, boolean noWait) implements Step {
        @Override
        public String toString() {
            return "c" + consumer + (noWait ? ".receiveNoWait" : ".receive");
        }
    }

    record Browse(Source queue, Filter filter) implements Step {
        @Override
        public String toString() {
            return "browse " + queue + filter.clause();
        }
    }

    record Unsubscribe(Source subscription) implements Step {
        @Override
        public String toString() {
            return "unsubscribe " + subscription;
        }
    }

    /** Consumes all of a destination's dead letters or expired messages. */
    record Empty(Bin bin, Target target) implements Step {
        @Override
        public String toString() {
            return "empty " + bin + " of " + target;
        }
    }
}
