/**
 * The broker's metrics in Prometheus format, under the names that Apache Kafka's usual exporters use. Counting on the hot path takes no lock and
 * allocates nothing. The measured components must not depend on this package; they report through listener interfaces of their own.
 */
package org.milena.broker.metrics.prometheus;
