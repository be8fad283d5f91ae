/**
 * Keeps open console pages up to date. {@link org.milena.web.live.Changes} notifies browsers when something has changed. They then fetch the page
 * again and replace the elements that are marked {@code data-live}.
 */
package org.milena.web.live;
