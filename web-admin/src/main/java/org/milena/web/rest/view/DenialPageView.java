package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;

/** Like {@link Listed}, with the brokers whose denials are missing. */
public record DenialPageView(List<DenialView> items, int total, Optional<String> next, List<Integer> missingBrokers) {

    public static DenialPageView of(Listed<DenialView> page, List<Integer> missingBrokers) {
        return new DenialPageView(page.items(), page.total(), page.next(), missingBrokers);
    }
}
