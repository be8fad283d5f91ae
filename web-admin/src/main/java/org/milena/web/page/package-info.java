/**
 * Utilities that all console pages share: localized texts, formatting and parsing, URLs that carry a page's filters, and success and error messages.
 * A page consists of a template in {@code WEB-INF/faces-views} and a bean in the package of its subject, such as {@code org.milena.web.topics}.
 */
package org.milena.web.page;
