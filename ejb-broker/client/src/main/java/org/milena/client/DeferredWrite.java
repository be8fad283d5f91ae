package org.milena.client;

/** Records, offsets or an acknowledgement that a branch writes when it ends. The first attempt may be part of a {@link RequestChain}. */
interface DeferredWrite {

    /** Whether one request to this broker carries all of it. */
    boolean fitsRequestTo(Cluster client, int nodeId) throws ClientException;

    /** Adds the first attempt. */
    void addTo(RequestChain chain) throws ClientException;

    /** Advances a copy of the producer's sequence numbers to where they will be after that attempt. */
    default void advance(ProducerIdentity expected) {
    }

    /** Returns when the write has succeeded, by the chain's response or by further attempts. */
    void send() throws ClientException;

    /** Called instead of {@link #send} if the broker has come to the vote, which shows that the write has succeeded. */
    default void onConfirmedByVote() {
    }
}
