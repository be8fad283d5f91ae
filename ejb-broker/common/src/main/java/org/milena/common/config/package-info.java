/**
 * Declares config keys: name, type, default, validation, secrecy and description. The broker, the schema registry, Connect and SQL read their
 * values through these declarations, and the references in the manual are generated from them. Types and validators are those of kafka-clients.
 */
package org.milena.common.config;
