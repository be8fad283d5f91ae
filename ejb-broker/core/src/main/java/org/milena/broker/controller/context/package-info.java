/**
 * What all parts of the controller work with: the metadata store, the current image, the registered brokers and the serial executor.
 * Changes read from the store become the next image here. This package depends on no other part of the controller.
 */
package org.milena.broker.controller.context;
