package org.milena.connector.ra;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.milena.connector.InboundRecord;

/**
 * Finds out whether a bean's own code depends on the type of a record's key or value. The compiler follows such a call of {@code key()} or
 * {@code value()} with a cast, so this looks for those two instructions in the class files. A bytecode library is not used, because every library of
 * the adapter becomes visible to applications.
 */
final class AccessorCasts {

    private static final System.Logger LOG = System.getLogger(AccessorCasts.class.getName());
    private static final String OWNER = InboundRecord.class.getName().replace('.', '/');
    private static final int HEADER_BYTES = 8;
    private static final int INTERFACE_METHOD = 11;
    private static final char INVOKEINTERFACE = 0xb9;
    private static final char CHECKCAST = 0xc0;

    /** An entry of the constant pool: a text, or up to two indexes of other entries. */
    private record Constant(int tag, String text, int first, int second) {
    }

    private AccessorCasts() {
    }

    /**
     * @param accessor key or value
     * @return false if neither the class nor a superclass has such a cast, or they cannot be read. Another class may still have one
     */
    static boolean existIn(Class<?> bean, String accessor) {
        for (Class<?> type = bean; type != null && type != Object.class; type = type.getSuperclass()) {
            try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                if (file != null && existIn(new DataInputStream(new ByteArrayInputStream(file.readAllBytes())), accessor)) {
                    return true;
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "The class file of " + type.getName() + " cannot be read", e);
            }
        }
        return false;
    }

    private static boolean existIn(DataInputStream file, String accessor) throws IOException {
        file.skipNBytes(HEADER_BYTES);
        Constant[] pool = constants(file);
        String code = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
        for (int i = 1; i < pool.length; i++) {
            Constant method = pool[i];
            if (method != null && method.tag == INTERFACE_METHOD && OWNER.equals(pool[pool[method.first].first].text)
                    && accessor.equals(pool[pool[method.second].first].text)) {
                return code.contains(new String(new char[] {INVOKEINTERFACE, (char) (i >> 8), (char) (i & 0xff), 1, 0, CHECKCAST}));
            }
        }
        return false;
    }

    /** The tags are those of section 4.4 of the Java Virtual Machine Specification. */
    private static Constant[] constants(DataInputStream file) throws IOException {
        Constant[] pool = new Constant[file.readUnsignedShort()];
        for (int i = 1; i < pool.length; i++) {
            int tag = file.readUnsignedByte();
            switch (tag) {
                case 1 -> pool[i] = new Constant(tag, file.readUTF(), 0, 0);
                case 7, 8, 16, 19, 20 -> pool[i] = new Constant(tag, null, file.readUnsignedShort(), 0);
                case 9, 10, 11, 12 -> pool[i] = new Constant(tag, null, file.readUnsignedShort(), file.readUnsignedShort());
                case 15 -> file.skipNBytes(3);
                case 3, 4, 17, 18 -> file.skipNBytes(4);
                case 5, 6 -> {
                    file.skipNBytes(8);
                    i++; // a long or a double takes two entries
                }
                default -> throw new IOException("Unknown constant pool tag " + tag);
            }
        }
        return pool;
    }
}
