/**
 * Three secured servers from the distribution's archives, their database, and clients for them. Everything is set up with the commands and files
 * that the manual gives to users. Nothing here depends on a step.
 */
package org.milena.tests.acceptance.cluster;
