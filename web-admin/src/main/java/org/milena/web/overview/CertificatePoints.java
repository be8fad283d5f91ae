package org.milena.web.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.Monitoring.Certificate;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** The overview's warnings about listener certificates that have expired, expire soon, or could not be replaced. */
final class CertificatePoints {

    private CertificatePoints() {
    }

    static List<Point> of(List<Certificate> certificates, Instant now, String page) {
        return Stream.concat(
                certificates.stream().filter(certificate -> certificate.needsRenewal(now)).map(certificate -> expiry(certificate, now, page)),
                certificates.stream().filter(Certificate::reloadFailed)
                        .map(certificate -> new Point(Texts.of("Overview", "certificate.reload", certificate.listener()), page, false))).toList();
    }

    private static Point expiry(Certificate certificate, Instant now, String page) {
        Duration left = Duration.between(now, certificate.notAfter());
        String text = left.isNegative() ? Texts.of("Overview", "certificate.expired", certificate.listener(), certificate.subject())
                : Texts.of("Overview", "certificate.expires", certificate.listener(), certificate.subject(), Format.duration(left.toMillis()));
        return new Point(text, page, left.isNegative());
    }
}
