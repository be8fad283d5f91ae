/**
 * The Fetch API, with incremental fetch sessions and delayed fetches that wait without occupying a thread. This package passes file ranges to the
 * network layer and must not parse records.
 */
package org.milena.broker.handler.fetch;
