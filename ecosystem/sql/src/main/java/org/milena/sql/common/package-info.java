/**
 * What all packages of the SQL service use: its settings, its JSON mapping and its error type. This package depends on none of the others.
 */
package org.milena.sql.common;
