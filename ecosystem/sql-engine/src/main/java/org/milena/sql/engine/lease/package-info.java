/** Ends the engine's process when its server can no longer confirm that it is the one that runs the persistent queries. */
package org.milena.sql.engine.lease;
