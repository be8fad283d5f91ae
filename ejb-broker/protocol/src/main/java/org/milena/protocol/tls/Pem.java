package org.milena.protocol.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The certificates and the private key in PEM text. Text outside the blocks and whitespace within them are ignored, so any line ending, a byte
 * order mark and a value on one line of a properties file are read. No exception quotes the text.
 */
public final class Pem {

    /** The config that names a separate file with the private key. The name is librdkafka's; Kafka's Java code has no such config. */
    public static final String KEY_LOCATION = "ssl.key.location";

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");
    private static final String CONVERT = "Convert it with: openssl pkcs8 -topk8 -v2 aes-256-cbc";
    private static final int DER_OCTET_STRING = 0x04;
    private static final int DER_SEQUENCE = 0x30;
    private static final byte[] DER_VERSION_0 = {0x02, 0x01, 0x00};

    private record Block(String label, byte[] der) {
    }

    private final List<Block> blocks = new ArrayList<>();

    public Pem(byte[] content) throws GeneralSecurityException {
        String text = new String(content, StandardCharsets.ISO_8859_1);
        for (Matcher begin = BEGIN.matcher(text); begin.find(); ) {
            String label = begin.group(1);
            int end = text.indexOf("-----END " + label + "-----", begin.end());
            if (end < 0) {
                throw new GeneralSecurityException("its " + label + " block is incomplete");
            }
            blocks.add(new Block(label, decode(label, text.substring(begin.end(), end))));
        }
    }

    public static boolean isPem(byte[] content) {
        return BEGIN.matcher(new String(content, StandardCharsets.ISO_8859_1)).find();
    }

    /** Whether the content is PEM text without a private key. */
    public static boolean lacksKey(byte[] content) {
        return isPem(content) && !new String(content, StandardCharsets.ISO_8859_1).contains("PRIVATE KEY-----");
    }

    /** The content of a certificate file and a key file as one text. */
    public static byte[] join(byte[] certificates, byte[] key) {
        return ByteBuffer.allocate(certificates.length + key.length).put(certificates).put(key).array();
    }

    private static byte[] decode(String label, String body) throws GeneralSecurityException {
        if (body.contains("Proc-Type:")) {
            throw new KeyException("its key is encrypted in OpenSSL's legacy format. " + CONVERT);
        }
        try {
            return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("its " + label + " block is not valid Base64");
        }
    }

    /** At least one, in the order of the text. */
    public List<X509Certificate> certificates() throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks) {
            if (block.label().matches("(X509 )?CERTIFICATE")) {
                certificates.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.der())));
            }
        }
        if (certificates.isEmpty()) {
            throw new CertificateException("it contains no CERTIFICATE block");
        }
        return certificates;
    }

    /**
     * The private key with its certificate chain, whatever the order of the blocks.
     *
     * @param password may be null
     */
    public CertifiedKey certifiedKey(String password) throws GeneralSecurityException {
        List<X509Certificate> certificates = certificates();
        Function<PublicKey, PKCS8EncodedKeySpec> encoding = keyEncoding(password);
        for (X509Certificate certificate : certificates) {
            PublicKey certified = certificate.getPublicKey();
            PrivateKey key;
            try {
                key = KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(encoding.apply(certified));
            } catch (InvalidKeySpecException | NoSuchAlgorithmException otherAlgorithm) {
                continue;
            }
            if (CertifiedKey.matches(key, certificate)) {
                return CertifiedKey.ordered(key, certificate, certificates);
            }
        }
        throw CertifiedKey.mismatch(certificates.stream().filter(each -> each.getBasicConstraints() < 0).findFirst().orElse(certificates.get(0)));
    }

    /** OpenSSL's traditional formats take their algorithm from the public key of a certificate. */
    private Function<PublicKey, PKCS8EncodedKeySpec> keyEncoding(String password) throws GeneralSecurityException {
        List<Block> keys = blocks.stream().filter(block -> block.label().endsWith("PRIVATE KEY")).toList();
        if (keys.size() != 1) {
            throw new KeyException("it contains " + keys.size() + " PRIVATE KEY blocks instead of one"
                    + (keys.isEmpty() ? ". If the key is in a separate PEM file, name that file in " + KEY_LOCATION : ""));
        }
        Block key = keys.get(0);
        return switch (key.label()) {
            case "PRIVATE KEY" -> certified -> new PKCS8EncodedKeySpec(key.der());
            case "ENCRYPTED PRIVATE KEY" -> {
                PKCS8EncodedKeySpec decrypted = decrypt(key.der(), password);
                yield certified -> decrypted;
            }
            case "RSA PRIVATE KEY", "EC PRIVATE KEY" -> certified -> new PKCS8EncodedKeySpec(
                    der(DER_SEQUENCE, DER_VERSION_0, algorithmIdentifier(certified), der(DER_OCTET_STRING, key.der())));
            default -> throw new KeyException("the format " + key.label() + " is not supported. Use PKCS#8");
        };
    }

    private static PKCS8EncodedKeySpec decrypt(byte[] der, String password) throws GeneralSecurityException {
        if (password == null) {
            throw new KeyException("its key is encrypted, and ssl.key.password is not set");
        }
        try {
            EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(der);
            AlgorithmParameters parameters = encrypted.getAlgParameters();
            // The JDK has no cipher named PBES2. Its parameters print the name of the scheme that they select.
            boolean pbes2 = List.of("PBES2", "1.2.840.113549.1.5.13").contains(encrypted.getAlgName());
            String algorithm = pbes2 ? String.valueOf(parameters) : encrypted.getAlgName();
            Cipher cipher = Cipher.getInstance(algorithm);
            SecretKey secret = SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password.toCharArray()));
            cipher.init(Cipher.DECRYPT_MODE, secret, parameters);
            return encrypted.getKeySpec(cipher);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new KeyException("its key is encrypted with an algorithm that the JDK does not support. " + CONVERT);
        } catch (InvalidKeySpecException e) {
            throw new KeyException("ssl.key.password is wrong");
        }
    }

    /** The first element of the SubjectPublicKeyInfo. PKCS#8 names the algorithm and the curve in the same way. */
    private static byte[] algorithmIdentifier(PublicKey key) {
        byte[] info = key.getEncoded();
        int start = 2 + (info[1] < 0 ? info[1] & 0x7f : 0);
        return Arrays.copyOfRange(info, start, start + 2 + (info[start + 1] & 0x7f));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int lengthBytes = (BigInteger.valueOf(length).bitLength() + 7) / 8;
        if (length > 0x7f) {
            out.write(0x80 | lengthBytes);
        }
        for (int i = Math.max(1, lengthBytes) - 1; i >= 0; i--) {
            out.write(length >> 8 * i);
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
