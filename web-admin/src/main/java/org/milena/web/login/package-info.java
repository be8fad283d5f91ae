/**
 * Authentication for the console and the REST API. Every request passes {@link org.milena.web.login.LoginFilter}, which identifies the user or
 * requires a login. Authorization is left to the broker.
 */
package org.milena.web.login;
