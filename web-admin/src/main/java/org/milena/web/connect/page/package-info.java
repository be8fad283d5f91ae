/** The pages that list, create, configure, control and delete connectors, and change their offsets. */
package org.milena.web.connect.page;
