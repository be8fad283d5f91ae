import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/**
 * Copies slf4j-api into a directory, with {@code LoggerFactory}'s provider in a field of another name. Payara 7 clears the field {@code PROVIDER}
 * whenever it undeploys an application that sees the class (decision 53). An unused field keeps that name, or Payara would log a stack trace.
 */
public final class ProtectSlf4j {

    private static final String FACTORY = "org/slf4j/LoggerFactory";

    private ProtectSlf4j() {
    }

    /** @param arguments the jar and the directory */
    public static void main(String[] arguments) throws IOException {
        Path source = Path.of(arguments[0]);
        Path target = Files.createDirectories(Path.of(arguments[1])).resolve(source.getFileName());
        try (ZipFile in = new ZipFile(source.toFile()); ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(target))) {
            for (ZipEntry entry : Collections.list(in.entries())) {
                byte[] content = in.getInputStream(entry).readAllBytes();
                ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(copy);
                out.write(entry.getName().equals(FACTORY + ".class") ? renameProvider(content) : content);
            }
        }
    }

    private static byte[] renameProvider(byte[] classFile) {
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(classFile).accept(new ClassRemapper(writer, new SimpleRemapper(FACTORY + ".PROVIDER", "BOUND_PROVIDER")), 0);
        writer.visitField(Opcodes.ACC_STATIC, "PROVIDER", "Lorg/slf4j/spi/SLF4JServiceProvider;", null, null).visitEnd();
        return writer.toByteArray();
    }
}
