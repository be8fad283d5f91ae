/**
 * The object store for Amazon S3 and compatible servers. The AWS SDK signs and parses the requests, and Milena's own HTTP client sends them. The core
 * finds {@link org.milena.broker.s3.SdkStoreFactory} as a service, so nothing here is loaded unless {@code milena.remote.url} names a bucket.
 */
package org.milena.broker.s3;
