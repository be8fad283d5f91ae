/** The schema registry: subjects, versions, ids and their rules, stored in the topic {@code _schemas}. */
package org.milena.registry;
