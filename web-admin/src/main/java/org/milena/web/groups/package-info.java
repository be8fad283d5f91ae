/**
 * The console's consumer group pages: members, lag and its history, hints, and offset resets. The {@code @Named} classes are the page beans, and the
 * others are plain Java on top of the broker's operations. Start reading at {@link org.milena.web.groups.GroupPage}.
 */
package org.milena.web.groups;
