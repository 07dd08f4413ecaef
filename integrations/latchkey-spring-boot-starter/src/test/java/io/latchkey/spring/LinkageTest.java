package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.boot.SpringBootVersion;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/**
 * Resolves each class, field and method that the compiled starter and {@code @EmbeddedLatchkey} refer to, including those
 * in code that no test runs. The build runs this on Spring Boot 3 and 4, which also shows that both can
 * parse these class files.
 */
@Tag("e2e")
class LinkageTest {
    // Tags of the constant pool.
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    @Test
    void every_reference_resolves_on_this_spring_boot_version() throws IOException {
        String version = SpringBootVersion.getVersion();
        assertThat(version).startsWith(System.getProperty("spring-boot.expected", "3.5."));
        // The starter has separate, conditional classes for the health API of each major version.
        String otherHealthApi = version.startsWith("3.") ? "boot.health." : "boot.actuate.health.";

        List<Resource> files = classFiles("io/latchkey/spring");
        files.addAll(classFiles("io/latchkey/test/spring"));
        Set<String> problems = new TreeSet<>();
        for (Resource file : files) {
            try (InputStream in = file.getInputStream()) {
                check(new ClassReader(in), problems);
            }
        }

        assertThat(files).extracting(Resource::getFilename).contains("TrialBinders.class", "ServerLauncher.class");
        assertThat(problems)
                .filteredOn(problem -> !problem.replace('/', '.').contains(otherHealthApi))
                .isEmpty();
    }

    private static List<Resource> classFiles(String directory) throws IOException {
        List<Resource> files = new ArrayList<>(List.of(
                new PathMatchingResourcePatternResolver().getResources("classpath*:" + directory + "/**/*.class")));
        files.removeIf(file -> file.getDescription().contains("test-classes"));
        return files;
    }

    private static void check(ClassReader file, Set<String> problems) {
        char[] buffer = new char[file.getMaxStringLength()];
        for (int index = 1; index < file.getItemCount(); index++) {
            int item = file.getItem(index);
            try {
                switch (item == 0 ? 0 : file.readByte(item - 1)) {
                    case CLASS -> checkImplemented(load(file.readUTF8(item, buffer)), file.getClassName());
                    case FIELD, METHOD, INTERFACE_METHOD -> {
                        int member = file.getItem(file.readUnsignedShort(item + 2));
                        resolve(
                                load(file.readClass(item, buffer)),
                                file.readUTF8(member, buffer) + file.readUTF8(member + 2, buffer));
                    }
                    default -> {}
                }
            } catch (ClassNotFoundException | LinkageError e) {
                problems.add(file.getClassName() + ": " + e);
            }
        }
    }

    private static Class<?> load(String internalName) throws ClassNotFoundException {
        return Class.forName(internalName.replace('/', '.'), false, LinkageTest.class.getClassLoader());
    }

    /** Finds the abstract methods that another version has added to a supertype of the checked class. */
    private static void checkImplemented(Class<?> type, String checked) {
        if (Type.getInternalName(type).equals(checked) && !Modifier.isAbstract(type.getModifiers())) {
            for (Method method : type.getMethods()) {
                if (Modifier.isAbstract(method.getModifiers())) {
                    throw new AbstractMethodError(method.toString());
                }
            }
        }
    }

    /** Skips the JDK, whose API the compiler's release option checks. */
    private static void resolve(Class<?> owner, String member) {
        if (owner.isArray() || owner.getClassLoader() == null) {
            return;
        }
        List<Class<?>> hierarchy = new ArrayList<>(List.of(owner));
        for (int i = 0; i < hierarchy.size() && !member.startsWith("<init>"); i++) {
            Class<?> type = hierarchy.get(i);
            hierarchy.addAll(List.of(type.getInterfaces()));
            if (type != Object.class) {
                hierarchy.add(type.isInterface() ? Object.class : type.getSuperclass());
            }
        }
        if (hierarchy.stream().flatMap(LinkageTest::members).noneMatch(member::equals)) {
            throw new IncompatibleClassChangeError(owner.getName() + " has no " + member);
        }
    }

    /** Reads the class file, because reflection fails if any member refers to an optional dependency. */
    private static Stream<String> members(Class<?> type) {
        Stream.Builder<String> members = Stream.builder();
        ClassVisitor collector = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String generic, Object value) {
                members.add(name + descriptor);
                return null;
            }

            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String generic, String[] thrown) {
                members.add(name + descriptor);
                return null;
            }
        };
        try (InputStream in = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            new ClassReader(in).accept(collector, ClassReader.SKIP_CODE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return members.build();
    }
}
