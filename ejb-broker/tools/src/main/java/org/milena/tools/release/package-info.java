/** {@code milena backup release}: shows what retention will delete from the topics that a restore has held, and releases them. */
package org.milena.tools.release;
