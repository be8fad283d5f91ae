/** The schema registry's immutable values and its errors. The names are those of Confluent's REST API. Nothing here depends on the storage. */
package org.milena.registry.model;
