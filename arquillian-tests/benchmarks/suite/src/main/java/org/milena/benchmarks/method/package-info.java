/**
 * The one method by which two sides are compared, and what it yields. A scene starts the servers that its workloads share. Nothing here knows a
 * broker.
 */
package org.milena.benchmarks.method;
