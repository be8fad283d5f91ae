package org.milena.broker.objects;

/** The service by which the core finds the S3 store, which is in a module of its own so that only the EAR ships the AWS SDK. */
public interface S3StoreFactory {

    /** Sends no request. */
    BlockingStore open(S3Settings settings);
}
