/**
 * The SQL service in an application server: its life cycle, its servlet, and the engine's jars in the WAR.
 */
package org.milena.sql.web;
