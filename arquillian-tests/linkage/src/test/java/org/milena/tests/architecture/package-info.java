/** The dependency rules of all modules, checked on one import of their classes. Each rule comes with an example that violates it. */
package org.milena.tests.architecture;
