/**
 * The pages of queues: share groups, JMS queues and JMS subscriptions, under the names that their users gave them. The broker counts the messages.
 * The tabs that every group has, and the dead letters, come from the packages of groups and dead letters.
 */
package org.milena.web.queues;
