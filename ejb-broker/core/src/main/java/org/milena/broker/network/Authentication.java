package org.milena.broker.network;

import java.util.List;
import org.milena.broker.authentication.Mechanism;

/** Which listeners require SASL, and by which mechanisms. Thread-safe. */
@FunctionalInterface
public interface Authentication {

    Authentication NONE = listener -> List.of();

    /** Empty if the listener does not use SASL. */
    List<Mechanism> mechanisms(String listener);
}
