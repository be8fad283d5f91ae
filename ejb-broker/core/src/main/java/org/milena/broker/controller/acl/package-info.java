/**
 * Changes ACLs on the controller. Each request is one transaction of the metadata store and one new image. The revision that every change raises
 * keeps a restored database from bringing back older ACLs or security configs.
 */
package org.milena.broker.controller.acl;
