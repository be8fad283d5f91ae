package org.milena.broker.controller.role;

/** A broker's relation to the cluster's controller. {@link ControllerStateMachine} has the transitions. */
sealed interface ControllerState {

    /** Matches no controller epoch. The metadata store refuses every write in it. */
    long NO_EPOCH = -1;

    ControllerState UNATTACHED = new Unattached();

    ControllerState RESIGNED = new Resigned();

    /** The epoch of the controller to which this broker reports its replicas, or {@link #NO_EPOCH}. */
    default long epoch() {
        return NO_EPOCH;
    }

    /** The broker has just started, or a read or write has failed. Other brokers may have seen changes that its image lacks. */
    record Unattached() implements ControllerState {

        @Override
        public String toString() {
            return "Unattached";
        }
    }

    /** The broker was the active controller and has followed no other since. Its image has every change of its epoch. */
    record Resigned() implements ControllerState {

        @Override
        public String toString() {
            return "Resigned";
        }
    }

    /** The broker reads the changes of another controller. The controller's id is -1 while the cluster has none. */
    record Follower(int controllerId, long epoch) implements ControllerState {

        @Override
        public String toString() {
            return "Follower (controller " + (controllerId < 0 ? "none" : controllerId) + ", epoch " + epoch + ")";
        }
    }

    /** The broker is the active controller and has loaded all metadata. */
    record Active(long epoch, ActiveController controller) implements ControllerState {

        @Override
        public String toString() {
            return "Active (epoch " + epoch + ")";
        }
    }

    /**
     * The metadata store lacks changes that the broker has seen. The broker keeps its image until they have been written back.
     *
     * @param suspended the state to return to: Unattached, Resigned or Follower
     */
    record Recovering(ControllerState suspended, RollbackRecovery recovery) implements ControllerState {

        @Override
        public long epoch() {
            return suspended.epoch();
        }

        @Override
        public String toString() {
            return "Recovering (from " + suspended + ")";
        }
    }
}
