package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A random key that all brokers share, or the state of the logins of a service or its job. */
@Entity
@Table(name = "milena_secret")
public class SharedSecret {

    @Id
    @Column(length = 100)
    private String name;

    @Column(nullable = false, length = 1000)
    private String secret;

    protected SharedSecret() {
    }

    SharedSecret(String name, String secret) {
        this.name = name;
        this.secret = secret;
    }

    String getName() {
        return name;
    }

    String getSecret() {
        return secret;
    }
}
