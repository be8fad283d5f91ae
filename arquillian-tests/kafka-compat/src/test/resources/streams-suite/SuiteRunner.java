import java.util.Locale;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs one class of Kafka's Streams integration tests without its cases for the classic protocol, and prints a line for each result. */
public final class SuiteRunner implements ExecutionCondition, TestExecutionListener {

    public static void main(String[] arguments) {
        System.clearProperty("log4j2.loggerContextFactory"); // Some tests read the log, which needs the full Log4j.
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(arguments[0]))
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true").build(), new SuiteRunner());
        System.out.println("suite: end");
        Runtime.getRuntime().halt(0);
    }

    /** The tests name the protocol either as a word, or in their last argument as "whether to use the new one". */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        String name = context.getDisplayName().toLowerCase(Locale.ROOT);
        boolean isClassic = context.getUniqueId().contains("test-template-invocation")
                && (name.contains("classic") || name.endsWith("false") && !name.matches(".*\\bstreams\\b.*"));
        return isClassic ? ConditionEvaluationResult.disabled("classic protocol") : ConditionEvaluationResult.enabled("streams protocol");
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            result.getThrowable().ifPresent(Throwable::printStackTrace);
            System.out.println("suite: failed " + test.getUniqueId());
        } else if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
            System.out.println("suite: passed " + test.getUniqueId());
        }
    }
}
