/**
 * The acceptance test of the distribution in the production configuration. It takes every feature through one crash of a server. The package
 * {@code cluster} runs the servers, and {@code steps} has one class for each feature.
 */
package org.milena.tests.acceptance;
