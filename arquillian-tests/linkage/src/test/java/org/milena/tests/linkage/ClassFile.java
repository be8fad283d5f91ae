package org.milena.tests.linkage;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** What a class file declares and what it refers to. Names are in the JVM's form, with slashes. */
final class ClassFile extends ClassVisitor {

    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    final List<String> supertypes = new ArrayList<>();
    /** Each is a name followed by a descriptor. */
    final Set<String> members = new HashSet<>();

    private ClassReader reader;

    ClassFile(byte[] bytes) {
        super(Opcodes.ASM9);
        reader = new ClassReader(bytes);
        Optional.ofNullable(reader.getSuperName()).ifPresent(supertypes::add);
        supertypes.addAll(List.of(reader.getInterfaces()));
        reader.accept(this, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        members.add(name + ":" + descriptor);
        return null;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
        members.add(name + ":" + descriptor);
        return null;
    }

    /** Reports the entries of the constant pool, and releases it. A member is reported with its class. */
    void drainReferences(Consumer<String> onClass, BiConsumer<String, String> onMember, Consumer<String> onString) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int item = 1; item < reader.getItemCount(); item++) {
            int offset = reader.getItem(item);
            switch (offset == 0 ? 0 : reader.readByte(offset - 1)) {
                case CLASS -> {
                    String name = reader.readUTF8(offset, buffer);
                    if (name.endsWith(";")) {
                        onClass.accept(name.substring(name.indexOf('L') + 1, name.length() - 1));
                    } else if (!name.startsWith("[")) {
                        onClass.accept(name);
                    }
                }
                case FIELD, METHOD, INTERFACE_METHOD -> {
                    int member = reader.getItem(reader.readUnsignedShort(offset + 2));
                    onMember.accept(reader.readClass(offset, buffer), reader.readUTF8(member, buffer) + ":" + reader.readUTF8(member + 2, buffer));
                }
                case STRING -> onString.accept(reader.readUTF8(offset, buffer));
                default -> { }
            }
        }
        reader = null;
    }
}
