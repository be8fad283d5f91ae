package org.milena.broker.authentication;

/** A mechanism's response to one token. */
public sealed interface Step {

    /** The client must send another token. */
    record Challenge(byte[] token) implements Step {
    }

    /** @param token the last token for the client; may be empty. Null if the mechanism has none: after SaslHandshake v0, no frame is sent then */
    record Success(byte[] token, Login login) implements Step {
    }

    /** The authentication has failed, but the mechanism first sends an error as a challenge. The refusal follows the client's next token. */
    record ErrorChallenge(byte[] token, Refusal refusal) implements Step {
    }

    /**
     * The authentication has failed. Neither text contains a secret.
     *
     * @param message for the client; it does not reveal whether a user exists
     * @param reason  for the broker's log
     */
    record Refusal(String message, String reason) implements Step {
    }
}
