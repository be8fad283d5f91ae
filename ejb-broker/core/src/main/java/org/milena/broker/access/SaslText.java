package org.milena.broker.access;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.milena.broker.authentication.Step;

/** The text of PLAIN and SCRAM messages, which arrive before any login. */
final class SaslText {

    private static final int LONGEST_MESSAGE = 8192;

    /** A message that breaks the rules of its mechanism. The description never quotes the message. */
    static final class MalformedException extends Exception {

        private static final long serialVersionUID = 1;

        MalformedException(String description) {
            super(description, null, false, false);
        }

        CompletionStage<Step> refusal() {
            return CompletableFuture.completedFuture(new Step.Refusal("Authentication failed: " + getMessage(), getMessage()));
        }
    }

    private SaslText() {
    }

    static String decode(byte[] message) throws MalformedException {
        require(message.length <= LONGEST_MESSAGE, "the SASL message is longer than " + LONGEST_MESSAGE + " bytes");
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(message)).toString();
        } catch (CharacterCodingException e) {
            throw new MalformedException("the SASL message is not valid UTF-8");
        }
    }

    static void require(boolean condition, String otherwise) throws MalformedException {
        if (!condition) {
            throw new MalformedException(otherwise);
        }
    }

    /** A client cannot act as another user (CVE-2017-12610). */
    static void checkNames(String name, String authorizationId) throws MalformedException {
        require(!name.isEmpty(), "username not specified");
        require(name.length() <= UserChanges.LONGEST_NAME, "the username is longer than " + UserChanges.LONGEST_NAME + " characters");
        require(authorizationId.isEmpty() || authorizationId.equals(name), "Client requested an authorization id that is different from username");
    }
}
