/** What the command-line tools share: their options, their connections to brokers, and the confirmation of a change. */
package org.milena.tools.common;
