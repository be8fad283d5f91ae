/**
 * The sizes, upload lag and problems of tiered storage, for the console and the REST API. Each broker reports its own share from memory, and any
 * broker combines the shares of all. No request is sent while tiered storage is not in use. Displaced records are listed, exported and
 * discarded by private APIs, which each partition's leader serves.
 */
package org.milena.broker.operation.tiered;
