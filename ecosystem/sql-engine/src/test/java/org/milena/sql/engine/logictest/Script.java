package org.milena.sql.engine.logictest;

import java.io.IOException;
import java.net.JarURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.regex.Pattern;
import net.hydromatic.sqllogictest.ISqlTestOperation;
import net.hydromatic.sqllogictest.OptionsParser;
import net.hydromatic.sqllogictest.SltSqlStatement;
import net.hydromatic.sqllogictest.SltTestFile;
import net.hydromatic.sqllogictest.SqlTestQuery;

/**
 * A file of sqllogictest, read from its jar.
 *
 * @param statements create and fill the tables
 * @param queries    the queries that follow them, up to the next statement that changes a table
 */
record Script(List<String> statements, List<SqlTestQuery> queries) {
    /** Without the suites that need views, or that change their tables between queries. */
    static final List<String> SUITES = List.of("select1", "select2", "select3", "select4", "select5", "random/aggregates/", "random/expr/",
            "random/groupby/", "random/select/", "index/between/", "index/commute/", "index/in/", "index/orderby/", "index/orderby_nosort/",
            "index/random/");
    /** Flink joins tables in the order of FROM. The suites list up to 64 of them in random order, whose cross join would not end. */
    private static final Pattern MORE_THAN_FOUR_TABLES = Pattern.compile("(\\bt\\d+\\s*,\\s*){4}");

    static List<String> files(String suite) throws IOException {
        JarURLConnection jar = (JarURLConnection) SltTestFile.class.getResource("SltTestFile.class").openConnection();
        return jar.getJarFile().stream().map(JarEntry::getName).filter(name -> name.startsWith("test/" + suite) && name.endsWith(".test")).sorted()
                .toList();
    }

    static Script read(String name) throws IOException {
        SltTestFile file = new SltTestFile(name);
        file.parse(new OptionsParser(false, System.out, System.err).getOptions());
        List<String> statements = new ArrayList<>();
        List<SqlTestQuery> queries = new ArrayList<>();
        for (ISqlTestOperation operation : file.fileContents) {
            if (operation instanceof SqlTestQuery query) {
                queries.add(query);
            } else if (queries.isEmpty()) {
                statements.add(((SltSqlStatement) operation).statement);
            } else if (!((SltSqlStatement) operation).statement.contains("CREATE INDEX")) {
                break;
            }
        }
        return new Script(statements, queries.stream().filter(query -> !MORE_THAN_FOUR_TABLES.matcher(query.getQuery()).find()).toList());
    }
}
