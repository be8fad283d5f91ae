/**
 * Checks that the shipped archives contain what their code refers to. Other tests cannot: their class paths have more libraries than the archives.
 * The check reads class files and runs none.
 */
package org.milena.tests.linkage;
