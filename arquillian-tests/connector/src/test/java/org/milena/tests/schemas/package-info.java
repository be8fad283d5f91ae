/** An application that sends and receives Avro through the schema registry of its server. */
package org.milena.tests.schemas;
