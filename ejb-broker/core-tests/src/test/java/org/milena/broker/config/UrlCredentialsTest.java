package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the URLs below, secrets stand between angle brackets. */
class UrlCredentialsTest {

    @ParameterizedTest
    @ValueSource(strings = {
        "jdbc:postgresql://db:5432/milena?user=kim&password=<비밀>&ssl=true",
        "jdbc:postgresql://a:1,[::1]:2/milena?PassWord=<ge;hëim=@x&y>&sslpassword=<ä>&user=kim@example.org",
        "jdbc:postgresql:milena?pwd=<ä>&accessToken=<ö>&client_secret=<ü>&options=<-c x.password=ä>",
        "jdbc:postgresql://db/milena;password=<ge;hëim=1>",
        "jdbc:postgresql://db/milena?user=kim;password=<gehëim>",
        "jdbc:postgresql://kim:<gehëim>@db:5432/milena?user=kim@example.org",
        "jdbc:postgresql://kim:<ge@h/ë:i?m>@db/milena",
        "jdbc:postgresql://kim:<ge?hë=im>@db/milena",
        "jdbc:h2:file:/data/kim@köln/milena;USER=kim;PASSWORD=<ge&hë=im\\;x=y>;CIPHER=AES",
        "JDBC:H2:tcp://db/milena; password =<datei gehëim>;INIT=<CREATE USER a PASSWORD 'ä'>",
        "jdbc:sqlserver://db;password=<{ge;hë=im};encrypt=true>",
        "jdbc:oracle:<thin:kim/gehëim>@db:1521/milena",
        "postgres://kim:<gehëim>@db/milena",
        "https://<tökën>@registry/api?api_key=<ä>",
        "https://registry:8081/köln;key=1",
        "jdbc:postgresql://db:5432/köln?user=kim@example.org&sslmode=require",
        "PLAINTEXT://:9092,OUTSIDE://köln:9093",
    })
    void onlySecretsAreMasked(String marked) {
        assertThat(UrlCredentials.mask(marked.replaceAll("[<>]", ""))).isEqualTo(marked.replaceAll("<.*?>", "********"));
    }
}
