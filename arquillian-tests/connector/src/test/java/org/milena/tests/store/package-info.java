/** An application of CDI senders and listeners, without a descriptor, and its tests on the servers. */
package org.milena.tests.store;
