/** The pages of the cluster's recovery points: their age, what is kept, the standby site, and the restore of one topic. */
package org.milena.web.backup;
