/**
 * One step of the acceptance test for each feature. A step has its own user, topics and input, so it passes or fails independently of the others.
 * It starts and stops no server.
 */
package org.milena.tests.acceptance.steps;
