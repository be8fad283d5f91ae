/**
 * The console's pages for the built-in schema registry: subjects, versions and their differences, the editor, configs and deletion.
 * They call the registry with the user's rights, as its REST API does, and decide nothing themselves.
 */
package org.milena.web.schemas;
