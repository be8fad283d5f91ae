package org.milena.web.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.milena.broker.api.Monitoring.Certificate;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** The overview's warnings about listener certificates that have expired or expire soon. */
final class CertificatePoints {

    private CertificatePoints() {
    }

    static List<Point> of(List<Certificate> certificates, Instant now, String page) {
        return certificates.stream().filter(certificate -> certificate.needsRenewal(now)).map(certificate -> {
            Duration left = Duration.between(now, certificate.notAfter());
            String text = left.isNegative() ? Texts.of("Overview", "certificate.expired", certificate.listener(), certificate.subject())
                    : Texts.of("Overview", "certificate.expires", certificate.listener(), certificate.subject(), Format.duration(left.toMillis()));
            return new Point(text, page, left.isNegative());
        }).toList();
    }
}
