/**
 * The console's user pages: the list for administrators, the page of one user, and each user's own account with its tokens. The broker authorizes
 * every operation. Start reading at {@link org.milena.web.users.UserForm}.
 */
package org.milena.web.users;
