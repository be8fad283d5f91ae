/** An EAR with two WARs and an EJB jar that have listeners, and the sends that leave or outlast their transaction. */
package org.milena.tests.modules;
