/**
 * Connects an application's annotations to the resource adapter, which does all delivery, transactions and recovery. It finds the senders and
 * listeners, calls the beans in their contexts, and adds tracing and health. Applications do not use this package.
 */
package org.milena.cdi.runtime;
