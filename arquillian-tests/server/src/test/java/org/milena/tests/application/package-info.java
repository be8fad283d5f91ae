/** The classes of an application that is deployed beside Milena's EAR, and injects the broker's operations. */
package org.milena.tests.application;
