/** The build moves the provider's libraries below this package. None of them is an API. */
package org.milena.jms.shaded;
