package org.milena.tests.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * Generates classes from a notation: {@code a.A > b.B} calls a method of {@code b.B}, {@code a.A > b.B run ()V} calls the method with that name
 * and descriptor, {@code a.A @ b.B} is annotated with {@code b.B}, {@code a.A # b.B} has {@code b.B} only in its constant pool, and
 * {@code a.A imports b.B} has it only in its source. Commas separate several classes.
 */
final class Counterexample {

    private Counterexample() {
    }

    static JavaClasses generate(String notation, Path directory) throws IOException {
        for (String type : Rule.expand(notation).replace('.', '/').split(", ")) {
            String[] words = type.split(" ");
            ClassWriter writer = new ClassWriter(0);
            writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, words[0], null, "java/lang/Object", null);
            if (words[1].equals("@")) {
                writer.visitAnnotation("L" + words[2] + ";", true).visitEnd();
            } else if (words[1].equals("#")) {
                writer.newClass(words[2]);
            } else if (words[1].equals("imports")) {
                Files.writeString(createParents(directory.resolve("src/main/java/" + words[0] + ".java")),
                        "import " + words[2].replace('/', '.') + ";\n");
            } else {
                boolean named = words.length > 3;
                writer.visitMethod(Opcodes.ACC_STATIC, "run", "()V", null, null)
                        .visitMethodInsn(Opcodes.INVOKESTATIC, words[2], named ? words[3] : "run", named ? words[4] : "()V", false);
            }
            Files.write(createParents(directory.resolve("target/classes/" + words[0] + ".class")), writer.toByteArray());
        }
        return new ClassFileImporter().importPath(directory);
    }

    private static Path createParents(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return file;
    }
}
