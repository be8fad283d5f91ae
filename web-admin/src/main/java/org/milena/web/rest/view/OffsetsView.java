package org.milena.web.rest.view;

import java.util.List;

/**
 * The result of an offset reset or of its dry run.
 *
 * @param changed        false for a dry run, or if no partition had an offset to set
 * @param removedMembers the number of members that were removed from the group for the reset; they rejoin automatically
 */
public record OffsetsView(boolean changed, int removedMembers, List<OffsetChange> offsets) {
}
