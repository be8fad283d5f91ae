/** The console's pages for unfinished transactions and for split ones. The {@code @Named} classes are the page beans. */
package org.milena.web.transactions;
