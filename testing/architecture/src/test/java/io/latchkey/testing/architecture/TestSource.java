package io.latchkey.testing.architecture;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A top-level class in a module's test sources. It is parsed instead of loaded, because no class path has the tests of
 * all modules.
 */
record TestSource(Path file, ClassTree tree) {
    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate", "ArchTest", "NewSeeds");

    static List<TestSource> parse(List<Path> files) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, manager, null, null, null, manager.getJavaFileObjectsFromPaths(files));
            List<TestSource> sources = new ArrayList<>();
            for (CompilationUnitTree unit : task.parse()) {
                for (Tree type : unit.getTypeDecls()) {
                    if (type instanceof ClassTree declared) {
                        sources.add(new TestSource(Path.of(unit.getSourceFile().toUri()), declared));
                    }
                }
            }
            return sources;
        }
    }

    String name() {
        return tree.getSimpleName().toString();
    }

    Path module() {
        return Path.of(file.toString().replaceFirst("/src/test/java/.*", ""));
    }

    boolean isAbstract() {
        return tree.getModifiers().getFlags().contains(Modifier.ABSTRACT);
    }

    /** Returns the tags of this class, without those of its members. */
    Set<String> classTags() {
        return tags(tree.getModifiers()).collect(Collectors.toSet());
    }

    /** Returns the tags of each test that this class or one of its nested classes declares. */
    List<Set<String>> tagsOfTests() {
        return tagsOfTests(tree, Set.of()).toList();
    }

    /** Returns the simple names of the superclasses of this class and of its nested classes. */
    Stream<String> superclasses() {
        return withNested(tree)
                .filter(type -> type.getExtendsClause() != null)
                .map(type -> type.getExtendsClause().toString().replaceAll("<.*|^.*\\.", ""));
    }

    /** Returns the nested classes with tests that JUnit does not look into, and that this file does not launch. */
    Stream<String> ignoredNestedClasses() {
        return withNested(tree)
                .skip(1)
                .filter(type -> tagsOfTests(type, Set.of()).findAny().isPresent())
                .filter(type -> annotations(type.getModifiers(), Set.of("Nested"))
                        .findAny()
                        .isEmpty())
                .filter(type -> !type.getModifiers().getFlags().contains(Modifier.ABSTRACT))
                .map(type -> type.getSimpleName().toString())
                .filter(name -> !tree.toString().contains(name + ".class"));
    }

    private static Stream<ClassTree> withNested(ClassTree type) {
        return Stream.concat(
                Stream.of(type),
                type.getMembers().stream()
                        .filter(ClassTree.class::isInstance)
                        .flatMap(member -> withNested((ClassTree) member)));
    }

    private static Stream<Set<String>> tagsOfTests(ClassTree type, Set<String> outer) {
        Set<String> inherited = union(outer, type.getModifiers());
        return type.getMembers().stream().flatMap(member -> {
            if (member instanceof ClassTree nested) {
                return tagsOfTests(nested, inherited);
            }
            return member instanceof MethodTree method
                            && annotations(method.getModifiers(), TEST_ANNOTATIONS)
                                    .findAny()
                                    .isPresent()
                    ? Stream.of(union(inherited, method.getModifiers()))
                    : Stream.empty();
        });
    }

    private static Set<String> union(Set<String> tags, ModifiersTree modifiers) {
        return Stream.concat(tags.stream(), tags(modifiers)).collect(Collectors.toSet());
    }

    private static Stream<String> tags(ModifiersTree modifiers) {
        return Stream.concat(
                annotations(modifiers, Set.of("NewSeeds")).map(seeds -> "long"),
                annotations(modifiers, Set.of("Tag"))
                        .map(tag -> tag.getArguments().get(0).toString().replaceAll("^.*?\"|\"$", "")));
    }

    private static Stream<? extends AnnotationTree> annotations(ModifiersTree modifiers, Set<String> names) {
        return modifiers.getAnnotations().stream()
                .filter(annotation ->
                        names.contains(annotation.getAnnotationType().toString()));
    }
}
