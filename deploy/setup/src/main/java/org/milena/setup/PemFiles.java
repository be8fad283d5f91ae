package org.milena.setup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;
import org.milena.protocol.tls.CertifiedKey;
import org.milena.protocol.tls.Pem;

/** Reads PEM files with the broker's reader, and decrypts the keys that the JDK cannot: OpenSSL's legacy format, Triple DES and scrypt. */
final class PemFiles {

    private static final Pattern KEY = Pattern.compile("(?s)-----BEGIN ([A-Z ]*PRIVATE KEY)-----.*?-----END \\1-----");

    private PemFiles() {
    }

    static List<X509Certificate> certificates(Path file) {
        return certificates(file, read(file));
    }

    private static List<X509Certificate> certificates(Path file, String text) {
        try {
            return new Pem(KEY.matcher(text).replaceAll("").getBytes(UTF_8)).certificates();
        } catch (GeneralSecurityException e) {
            throw new SetupException(file + " cannot be used: " + e.getMessage() + ".");
        }
    }

    /** @param password null if none was given */
    static CertifiedKey certifiedKey(Path certificateFile, Path keyFile, String password) {
        String text = read(certificateFile);
        List<X509Certificate> certificates = certificates(certificateFile, text);
        List<String> keys = KEY.matcher(keyFile.equals(certificateFile) ? text : read(keyFile)).results().map(MatchResult::group).toList();
        if (keys.size() != 1) {
            throw new SetupException(keyFile + " contains " + keys.size() + " private keys instead of one. Name the key's file with --key.");
        }
        String key = keys.get(0);
        boolean encrypted = key.contains("BEGIN ENCRYPTED") || key.contains("Proc-Type:");
        if (encrypted && password == null) {
            throw new SetupException("The key in " + keyFile + " is encrypted. Give its password with --key-password-file.");
        }
        try {
            String chain = format(certificates);
            try { // the JDK comes first, because Oracle's refuses the ciphers of a repackaged provider
                return new Pem((chain + key).getBytes(UTF_8)).certifiedKey(password);
            } catch (GeneralSecurityException e) {
                if (!encrypted) {
                    throw e;
                }
                return new Pem((chain + decrypt(keyFile, key, password)).getBytes(UTF_8)).certifiedKey(null);
            }
        } catch (GeneralSecurityException e) {
            throw new SetupException(certificateFile + " cannot be used with the key in " + keyFile + ": " + e.getMessage() + ".");
        }
    }

    private static String decrypt(Path file, String key, String password) {
        try (PEMParser parser = new PEMParser(new StringReader(key.replaceAll("(?m)^[ \\t]+", "")))) {
            Object parsed = parser.readObject();
            PrivateKeyInfo decrypted;
            if (parsed instanceof PEMEncryptedKeyPair legacy) {
                char[] passwordBytes = new String(password.getBytes(UTF_8), ISO_8859_1).toCharArray();
                decrypted = legacy.decryptKeyPair(new BcPEMDecryptorProvider(passwordBytes)).getPrivateKeyInfo();
            } else if (parsed instanceof PKCS8EncryptedPrivateKeyInfo pkcs8) {
                decrypted = pkcs8.decryptPrivateKeyInfo(
                        new JcePKCSPBEInputDecryptorProviderBuilder().setProvider(new BouncyCastleProvider()).build(password.toCharArray()));
            } else {
                throw new IOException("Not an encrypted key");
            }
            return block("PRIVATE KEY", decrypted.getEncoded());
        } catch (IOException | PKCSException | RuntimeException e) { // a wrong password can yield any malformed ASN.1
            throw new SetupException("The key in " + file + " cannot be decrypted: the password is wrong, or the cipher is not supported.");
        }
    }

    private static String read(Path file) {
        String text = InputFiles.text(file);
        if (!Pem.isPem(text.getBytes(UTF_8))) {
            throw new SetupException(file + " is not a PEM file: it has no -----BEGIN line. Convert a DER, PKCS#12 or JKS file to PEM first.");
        }
        return text;
    }

    static String format(CertifiedKey certified) throws CertificateException {
        return block("PRIVATE KEY", certified.key().getEncoded()) + format(certified.chain());
    }

    static String format(Collection<X509Certificate> certificates) throws CertificateException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(block("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    private static String block(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der)
                + "\n-----END " + label + "-----\n";
    }
}
