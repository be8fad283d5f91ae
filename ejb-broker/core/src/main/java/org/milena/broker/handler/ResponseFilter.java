package org.milena.broker.handler;

/** Removes from a response what the caller may not see. It is called on the thread that responds, unless the caller is allowed everything. */
@FunctionalInterface
public interface ResponseFilter<R> {

    /** For a response that concerns only resources for which the request was authorized. */
    static <R> ResponseFilter<R> none() {
        return (response, redactor) -> response;
    }

    /** May change the response and return it. */
    R apply(R response, Redactor redactor);
}
