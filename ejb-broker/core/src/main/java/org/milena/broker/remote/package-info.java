/**
 * The remote log of tiered storage: manifests, uploads, retention, reads, and the cluster's ownership of the bucket. It reaches the bucket only
 * through the asynchronous object store and never waits for it, so the simulation can run it. Start at {@link
 * org.milena.broker.remote.RemoteLogManager}, and see docs/internals/tiered-storage.md.
 */
package org.milena.broker.remote;
