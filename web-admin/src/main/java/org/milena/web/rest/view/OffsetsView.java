package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;

/**
 * The result of an offset reset or of its dry run.
 *
 * @param changed        false for a dry run, or if no partition had an offset to set
 * @param removedMembers the number of members that were removed from the group for the reset; they rejoin automatically
 * @param warning        what the reset damages, if the group is Milena's own or has the id of a sink connector's group
 */
public record OffsetsView(boolean changed, int removedMembers, List<OffsetChange> offsets, Optional<String> warning) {

    /** Creates a result without a warning. */
    public OffsetsView(boolean changed, int removedMembers, List<OffsetChange> offsets) {
        this(changed, removedMembers, offsets, Optional.empty());
    }

    /** @param text "" for none */
    public OffsetsView withWarning(String text) {
        return new OffsetsView(changed, removedMembers, offsets, text.isEmpty() ? Optional.empty() : Optional.of(text));
    }
}
