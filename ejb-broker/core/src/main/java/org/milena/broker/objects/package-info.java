/**
 * The object store of tiered storage: what the broker asks of a bucket, and the store that keeps objects in a directory. It knows keys and bytes,
 * and nothing about logs. Start at {@link org.milena.broker.objects.ObjectStore}.
 */
package org.milena.broker.objects;
