/** The DescribeProducers API, which reports the producer state of a partition's log. This package must not modify any state. */
package org.milena.broker.handler.producer;
