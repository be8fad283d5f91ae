package org.milena.registry.store;

import org.milena.registry.model.RegistryError;

/**
 * Divides the schema ids among a cluster's generations. So a restored cluster assigns no id that an earlier one has assigned after the recovery
 * point, however many those were. The original cluster has all low ids, and the others are dealt out in blocks.
 */
final class IdBlocks {

    /** Above the ids of other registries, which may have been imported after the point. */
    private static final int FIRST_BLOCK = 100_000_000;
    private static final int BLOCK_IDS = 100_000;
    /** Generations that are this far apart share their blocks, but the later one begins in a later block. */
    private static final int GENERATIONS = 100;

    private IdBlocks() {
    }

    /** Returns the generation's lowest id above the highest one. */
    static int next(int highest, long generation) {
        long id = Math.max(highest + 1L, generation == 0 ? 0 : FIRST_BLOCK + generation * BLOCK_IDS);
        if (id >= FIRST_BLOCK) {
            long block = (id - FIRST_BLOCK) / BLOCK_IDS;
            id = Math.max(id, FIRST_BLOCK + (block + Math.floorMod(generation - block, GENERATIONS)) * BLOCK_IDS);
        }
        if (id > Integer.MAX_VALUE) {
            throw RegistryError.NOT_PERMITTED.exception("The schema ids are exhausted: those above " + highest + " belong to other clusters that "
                    + "are restored from the same recovery points. Register the schema with an unused id in IMPORT mode");
        }
        return (int) id;
    }
}
