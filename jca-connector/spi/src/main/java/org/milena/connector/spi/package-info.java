/**
 * The interfaces between the resource adapter and the CDI layer that an application bundles. Each side has its own copy, and calls cross the class
 * loaders by method name (decision 76). A signature may therefore use only the JDK's types, these interfaces and lists of them, and a released
 * method never changes. {@code ServerDeployment} is not among them: both sides use it to ask the application server about a deployment.
 */
package org.milena.connector.spi;
