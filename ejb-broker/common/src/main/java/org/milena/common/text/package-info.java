/**
 * Reads text as people type and save it: encodings, durations and sizes, shell syntax and misspelled names. Config files, the commands and the
 * console share these rules. The package needs only the JDK.
 */
package org.milena.common.text;
