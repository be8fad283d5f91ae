/**
 * What the tests of all modules share: ports, waiting, test tiers and access to the machine. Nothing here knows Milena's classes, so every module
 * can depend on it. It is never part of a released archive.
 */
package org.milena.testing;
