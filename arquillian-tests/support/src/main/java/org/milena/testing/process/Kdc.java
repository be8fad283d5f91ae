package org.milena.testing.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/** MIT Kerberos' KDC on the loopback address, with all its files in one directory. It neither reads nor changes the machine's Kerberos setup. */
public final class Kdc implements AutoCloseable {

    public static final String REALM = "MILENA.TEST";

    private final Path dir;
    private final ExternalProcess process;

    /** Skips the test if Kerberos is not installed; see {@link #require}. */
    public Kdc(Path dir) throws IOException {
        this.dir = Files.createDirectories(dir);
        Stream.of("krb5kdc", "kdb5_util", "kadmin.local", "kinit").forEach(Kdc::require);
        String address = "127.0.0.1:" + Ports.reserve();
        Files.writeString(krb5Conf(), """
                [libdefaults]
                default_realm = %1$s
                dns_lookup_kdc = false
                dns_lookup_realm = false
                dns_canonicalize_hostname = false
                qualify_shortname = ""
                rdns = false
                udp_preference_limit = 1
                [realms]
                %1$s = {
                  kdc = %2$s
                }
                """.formatted(REALM, address));
        Files.writeString(dir.resolve("kdc.conf"), """
                [kdcdefaults]
                kdc_listen = %2$s
                kdc_tcp_listen = %2$s
                [realms]
                %1$s = {
                  database_name = %3$s/principals
                  key_stash_file = %3$s/stash
                }
                [logging]
                default = STDERR
                """.formatted(REALM, address, dir));
        run("kdb5_util", "create", "-s", "-r", REALM, "-P", "master-password");
        process = ExternalProcess.start(List.of(require("krb5kdc"), "-n", "-r", REALM), environment());
        try {
            Wait.until("the KDC to listen", Wait.TIMEOUT,
                    () -> process.err().stream().anyMatch(line -> line.contains("commencing operation")), process::err);
        } catch (RuntimeException | Error e) {
            process.close();
            throw e;
        }
    }

    /** The path of a program. If it is missing, the test is skipped, or fails with {@code -Dmilena.clients.required=true}. */
    public static String require(String program) {
        Stream<String> directories = Stream.concat(Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"));
        return directories.map(directory -> Path.of(directory, program)).filter(Files::isExecutable).map(Path::toString).findFirst().orElseGet(() -> {
            String problem = program + " is not installed; .ci/run names the packages";
            if (Boolean.getBoolean("milena.clients.required")) {
                return Assertions.fail(problem);
            }
            System.out.println("[SKIPPED] " + problem + "; -Dmilena.clients.required=true makes this a failure");
            return Assumptions.abort(problem);
        });
    }

    /** For a Java client's {@code -Djava.security.krb5.conf}. */
    public Path krb5Conf() {
        return dir.resolve("krb5.conf");
    }

    /** Makes a program that uses MIT's libraries use this KDC, and a ticket cache in its directory. */
    public Map<String, String> environment() {
        return Map.of("KRB5_CONFIG", krb5Conf().toString(), "KRB5_KDC_PROFILE", dir.resolve("kdc.conf").toString(),
                "KRB5CCNAME", "FILE:" + dir.resolve("tickets"), "KRB5RCACHEDIR", dir.toString());
    }

    /** Creates a principal, such as {@code kafka/localhost}, with a random key, and returns its keytab. */
    public Path addPrincipal(String name) {
        Path keytab = dir.resolve(name.replace('/', '_') + ".keytab");
        run("kadmin.local", "-r", REALM, "-p", "admin", "addprinc", "-randkey", name);
        run("kadmin.local", "-r", REALM, "-p", "admin", "ktadd", "-k", keytab.toString(), name);
        return keytab;
    }

    /** Replaces the content of the ticket cache by a ticket of this principal. */
    public void kinit(String name, Path keytab) {
        run("kinit", "-k", "-t", keytab.toString(), name);
    }

    private void run(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(require(program)));
        command.addAll(List.of(arguments));
        try (ExternalProcess run = ExternalProcess.start(command, environment())) {
            run.awaitSuccess(ExternalProcess.PATIENCE);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
