/**
 * Describes and deletes consumer groups and share groups, and resets their offsets. It also reports the listeners of a group, and finds groups that
 * have stalled or missed records.
 */
package org.milena.broker.operation.group;
