/**
 * The deployment: reads the settings, joins the worker with its extensions and gives both to the application server. This is the only package
 * that knows all the others, and none of them depends on it.
 */
package org.milena.connect.web;
