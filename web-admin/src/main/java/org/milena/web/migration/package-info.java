/**
 * The guided migration from Apache Kafka. The pages collect the source and the selection and show the progress; Connect's migration routes do the
 * work with MirrorMaker.
 */
package org.milena.web.migration;
