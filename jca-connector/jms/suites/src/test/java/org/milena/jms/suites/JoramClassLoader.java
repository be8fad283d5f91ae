package org.milena.jms.suites;

import java.io.IOException;
import java.io.InputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** Loads JORAM's tests with {@code javax.jms} relocated to {@code jakarta.jms}. All other classes, also JORAM's {@code Admin}, are the parent's. */
final class JoramClassLoader extends ClassLoader {

    static final String TESTS = "org.objectweb.jtests.jms.conform.";
    static final String FRAMEWORK = "org.objectweb.jtests.jms.framework.";

    private static final Remapper TO_JAKARTA = new Remapper(Opcodes.ASM9) {
        @Override
        public String map(String internalName) {
            return internalName.replaceFirst("^javax/jms/", "jakarta/jms/");
        }
    };

    JoramClassLoader() {
        super(JoramClassLoader.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(TESTS) && !name.startsWith(FRAMEWORK)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream original = getResourceAsStream(name.replace('.', '/') + ".class")) {
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(original).accept(new ClassRemapper(writer, TO_JAKARTA), 0);
            byte[] relocated = writer.toByteArray();
            return defineClass(name, relocated, 0, relocated.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
