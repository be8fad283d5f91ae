/** The JMS names that the pages of topics and queues show, and their warnings about JMS clients. The broker maps the names. */
package org.milena.web.jms;
