package org.milena.broker.s3;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.milena.broker.objects.ObjectKeys;
import org.milena.broker.objects.ObjectStoreException;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Collects the pages of one listing. A versioned bucket returns an empty page for a stretch of delete markers, so such a page is progress too. A
 * listing that would never end is recognized by its tokens, or else by its length.
 */
final class S3Listing {

    /** At a thousand markers a page, these are more than a cluster creates in a century. */
    static final int MAX_IDLE_PAGES = 200_000;

    private final String storePrefix;
    private final String prefix;
    private final int limit;
    private final Set<String> keys = new LinkedHashSet<>();
    private String token;
    /** The pages since the last one that had a new key. */
    private int idlePages;
    /** The token of the latest idle page whose number is a power of two. Any cycle of tokens returns to it (Brent's algorithm). */
    private String landmark;

    /** @param prefix relative to the store's prefix, as the keys of the result are */
    S3Listing(String storePrefix, String prefix, int limit) {
        this.storePrefix = storePrefix;
        this.prefix = prefix;
        this.limit = limit;
    }

    /** Returns whether another page is needed. */
    boolean add(ListObjectsV2Response page) {
        for (S3Object object : page.contents()) {
            String key = object.key().startsWith(storePrefix + prefix) ? object.key().substring(storePrefix.length()) : null;
            // Other tools may have added keys, such as the markers of directories.
            if (ObjectKeys.isValid(key) && keys.size() < limit && keys.add(key)) {
                idlePages = 0;
            }
        }
        if (!page.isTruncated() || keys.size() == limit) {
            return false;
        }
        token = page.nextContinuationToken();
        if (token == null || token.equals(landmark)) {
            throw new ObjectStoreException("The server has truncated the listing, and cannot continue it");
        }
        idlePages++;
        if (Integer.bitCount(idlePages) == 1) {
            landmark = token;
        }
        if (idlePages > MAX_IDLE_PAGES) {
            throw new ObjectStoreException("The listing does not end: " + MAX_IDLE_PAGES + " pages in a row had no new key. Check the server, and "
                    + "that a lifecycle rule removes expired delete markers");
        }
        return true;
    }

    /** The token of the next page; null for the first. */
    String token() {
        return token;
    }

    List<String> keys() {
        return List.copyOf(keys);
    }
}
