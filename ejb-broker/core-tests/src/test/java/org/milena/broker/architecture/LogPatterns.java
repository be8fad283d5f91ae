package org.milena.broker.architecture;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Checks the calls of System.Logger, java.util.logging and MessageFormat in source files, with the compiler's knowledge of types.
 *
 * <p>A message without parameters, or with only a Throwable, is printed as it is and must have no placeholder. A message with parameters is a
 * MessageFormat pattern: it must be constant, use each parameter, double its apostrophes, and print identifiers without thousands separators.
 * Types of other modules are not on the class path; a parameter of such a type is assumed to be neither a Throwable nor a number.
 */
final class LogPatterns extends TreePathScanner<Void, Void> {

    private static final Pattern CALL = Pattern.compile("\\.log\\([^)]|MessageFormat\\.format\\(");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d+)[,}]");
    private static final Pattern IDENTIFIER = Pattern.compile("(?i)(.*(offset|epoch|partition|index|broker|node|leader|generation|incarnation"
            + "|position|version|watermark|point)|port|id|start|end|(?-i:.*(Port|Id|Start|End)))");
    private static final Set<String> WHOLE_NUMBERS = Set.of("short", "int", "long", "java.lang.Short", "java.lang.Integer", "java.lang.Long");
    /** Stands for a part of a message that is computed at run time. */
    private static final String COMPUTED = "\0";

    private final JavacTask task;
    private final Trees trees;
    private final List<String> faults = new ArrayList<>();
    private int calls;

    private LogPatterns(JavacTask task) {
        this.task = task;
        this.trees = Trees.instance(task);
    }

    static LogPatterns check(List<Path> sources) throws IOException {
        List<Path> logging = new ArrayList<>();
        for (Path source : sources) {
            if (CALL.matcher(Files.readString(source)).find()) {
                logging.add(source);
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(null, files, missingType -> { },
                    List.of("-proc:none", "--should-stop=ifError=ATTR", "--should-stop=ifNoError=ATTR"), null,
                    files.getJavaFileObjectsFromPaths(logging));
            Iterable<? extends CompilationUnitTree> units = task.parse();
            task.analyze();
            LogPatterns patterns = new LogPatterns(task);
            units.forEach(unit -> patterns.scan(unit, null));
            return patterns;
        }
    }

    /** Each as "file:line: what is wrong". */
    List<String> faults() {
        return faults;
    }

    int calls() {
        return calls;
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
        List<? extends ExpressionTree> arguments = call.getArguments();
        if (call.getMethodSelect() instanceof MemberSelectTree method) {
            if (method.getIdentifier().contentEquals("log") && arguments.size() > 1 && isLogger(method.getExpression())) {
                calls++;
                alternatives(arguments.get(1)).forEach(message -> report(logFault(message, arguments.subList(2, arguments.size()))));
            } else if (method.toString().endsWith("MessageFormat.format")) {
                report(patternFault(text(arguments.get(0)), arguments.subList(1, arguments.size())));
            }
        }
        return super.visitMethodInvocation(call, unused);
    }

    private boolean isLogger(ExpressionTree receiver) {
        return String.valueOf(type(receiver)).endsWith(".Logger") || receiver.toString().equals("LOG");
    }

    private String logFault(Tree message, List<? extends ExpressionTree> parameters) {
        String text = text(message);
        boolean hasPlaceholder = PLACEHOLDER.matcher(text).find();
        // Where the type of a single parameter is unknown, the message shows which overload was meant.
        if (parameters.isEmpty() || parameters.size() == 1 && (isThrowable(parameters.get(0)) || isUnknown(parameters.get(0)) && !hasPlaceholder)) {
            return hasPlaceholder || text.contains("''") ? "this overload prints the message as it is, without formatting" : null;
        }
        return patternFault(text, parameters);
    }

    private String patternFault(String pattern, List<? extends ExpressionTree> given) {
        List<? extends ExpressionTree> parameters = given.size() == 1 && given.get(0) instanceof NewArrayTree array ? array.getInitializers() : given;
        if (pattern.contains(COMPUTED)) {
            return "the pattern is not constant, so an apostrophe or brace in the data would break it";
        }
        if (pattern.replace("''", "").contains("'")) {
            return "a lone apostrophe is dropped, and hides the placeholders after it";
        }
        try {
            new MessageFormat(pattern);
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
        Set<Integer> used = PLACEHOLDER.matcher(pattern).results().map(found -> Integer.valueOf(found.group(1)))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!used.equals(IntStream.range(0, parameters.size()).boxed().collect(Collectors.toSet()))) {
            return "placeholders " + used + " for " + parameters.size() + " parameters";
        }
        String grouped = used.stream().filter(i -> pattern.contains("{" + i + "}") && isIdentifier(parameters.get(i), pattern, i))
                .map(i -> "{" + i + ",number,#}").collect(Collectors.joining(" "));
        return grouped.isEmpty() ? null : "an identifier is printed with thousands separators: use " + grouped;
    }

    /** By the parameter's name, or by the word before its placeholder. */
    private boolean isIdentifier(ExpressionTree parameter, String pattern, int index) {
        String before = pattern.substring(0, pattern.indexOf("{" + index + "}")).strip();
        String name = parameter instanceof MethodInvocationTree call ? call.getMethodSelect().toString() : parameter.toString();
        return WHOLE_NUMBERS.contains(String.valueOf(type(parameter))) && (IDENTIFIER.matcher(name.substring(name.lastIndexOf('.') + 1)).matches()
                || IDENTIFIER.matcher(before.substring(before.lastIndexOf(' ') + 1)).matches());
    }

    /** A message may be chosen from several by a condition. */
    private static Stream<Tree> alternatives(Tree message) {
        return message instanceof ConditionalExpressionTree choice
                ? Stream.concat(alternatives(choice.getTrueExpression()), alternatives(choice.getFalseExpression())) : Stream.of(message);
    }

    private String text(Tree message) {
        if (message instanceof LiteralTree literal) {
            return String.valueOf(literal.getValue());
        }
        if (message instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
            return text(sum.getLeftOperand()) + text(sum.getRightOperand());
        }
        if (message instanceof ParenthesizedTree parenthesized) {
            return text(parenthesized.getExpression());
        }
        if (message instanceof LambdaExpressionTree supplier) {
            return text(supplier.getBody());
        }
        return trees.getElement(path(message)) instanceof VariableElement variable && variable.getConstantValue() != null
                ? variable.getConstantValue().toString() : COMPUTED;
    }

    private boolean isThrowable(ExpressionTree expression) {
        return !isUnknown(expression)
                && task.getTypes().isSubtype(type(expression), task.getElements().getTypeElement("java.lang.Throwable").asType());
    }

    private boolean isUnknown(ExpressionTree expression) {
        return type(expression) == null || type(expression).getKind() == TypeKind.ERROR;
    }

    private TypeMirror type(ExpressionTree expression) {
        return trees.getTypeMirror(path(expression));
    }

    private TreePath path(Tree tree) {
        return new TreePath(getCurrentPath(), tree);
    }

    private void report(String fault) {
        if (fault != null) {
            CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
            long line = unit.getLineMap().getLineNumber(trees.getSourcePositions().getStartPosition(unit, getCurrentPath().getLeaf()));
            faults.add(Path.of(unit.getSourceFile().toUri()).getFileName() + ":" + line + ": " + fault);
        }
    }
}
