package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.client.ResourceManager;
import org.milena.client.ServerProcess;

/** Tests when the connector enables Payara's automatic transaction recovery, and what it logs. */
class AutomaticRecoveryTest {

    private static final String NAME = "configs.config.server-config.transaction-service.automatic-recovery";

    /** The setting of a Payara domain, which is off by default. */
    private static final class FakePayaraSetting implements AutomaticRecovery.Setting {

        private boolean on;
        private boolean leftToOperator;
        private boolean readOnly;

        @Override
        public boolean isOn() {
            return on;
        }

        @Override
        public boolean isLeftToOperator() {
            return leftToOperator;
        }

        @Override
        public boolean turnOn() {
            if (readOnly) {
                throw new IllegalStateException("Config bean already locked");
            }
            boolean wasOn = on;
            on = true;
            leftToOperator = true;
            return !wasOn;
        }

        @Override
        public String name() {
            return NAME;
        }
    }

    private final FakePayaraSetting setting = new FakePayaraSetting();
    private final List<String> log = new ArrayList<>();
    private final Logger logger = Logger.getLogger(AutomaticRecovery.class.getName());
    private final Handler handler = new Handler() {

        @Override
        public void publish(LogRecord record) {
            log.add(record.getLevel() + " " + new SimpleFormatter().formatMessage(record));
        }

        @Override
        public void flush() {
        }

        @Override
        public void close() {
        }
    };

    @BeforeEach
    void captureLog() {
        logger.setLevel(Level.INFO);
        logger.addHandler(handler);
    }

    @AfterEach
    void stopCapturingLog() {
        logger.removeHandler(handler);
        logger.setLevel(null);
    }

    /** Simulates a start of the application server. */
    private AutomaticRecovery start() {
        return new AutomaticRecovery(setting, Runnable::run);
    }

    @Test
    void recoveryIsEnabledInANewDomainWhenTheFirstBranchStarts() throws XAException {
        AutomaticRecovery recovery = start();
        BranchResource resource = new BranchResource(new ResourceManager(new ServerProcess("server", "1"), "i"), null, 60_000, recovery);
        assertThat(setting.on).as("before the transaction manager has read the setting").isFalse();
        assertThat(recovery.isLeftToOperator()).isFalse();
        resource.start(new FakeEndpoints.FakeXid(1), XAResource.TMNOFLAGS);
        assertThat(setting.on).isTrue();
        assertThat(recovery.enableCommand()).isNull();
        assertThat(log).containsExactly("INFO The connector has enabled Payara's automatic transaction recovery, effective from the next start. "
                + "Without it, transactions that a crash leaves in doubt block their partitions indefinitely. To disable it permanently, run "
                + "\"asadmin set " + NAME + "=false\"");
        recovery.onBranchStart();
        start().onBranchStart();
        assertThat(log).as("logged only once").hasSize(1);
    }

    @Test
    void recoveryStaysOffAfterAnOperatorDisablesIt() {
        start().onBranchStart();
        log.clear();
        setting.on = false;
        AutomaticRecovery recovery = start();
        recovery.onBranchStart();
        assertThat(setting.on).isFalse();
        assertThat(recovery.enableCommand()).isEqualTo("asadmin set " + NAME + "=true");
        assertThat(recovery.isLeftToOperator()).isTrue();
        assertThat(log).isEmpty();
    }

    @Test
    void anOperatorWhoEnabledRecoveryCanDisableIt() {
        setting.on = true;
        start().onBranchStart();
        assertThat(log).as("nothing has changed").isEmpty();
        setting.on = false;
        start().onBranchStart();
        assertThat(setting.on).isFalse();
    }

    @Test
    void aReadOnlyConfigurationCausesAWarning() {
        setting.readOnly = true;
        start().onBranchStart();
        assertThat(log).containsExactly("WARNING The connector cannot enable Payara's automatic transaction recovery, so transactions that a crash "
                + "leaves in doubt block their partitions indefinitely. Run \"asadmin set " + NAME + "=true\", which takes effect at the next start");
    }

    @Test
    void aBranchCanStartWhileTheAdapterIsStopping() {
        new AutomaticRecovery(setting, task -> {
            throw new RejectedExecutionException("The resource adapter has stopped");
        }).onBranchStart();
        assertThat(setting.on).isFalse();
    }

    @Test
    void nothingHappensOnAServerOtherThanPayara() {
        AutomaticRecovery recovery = new AutomaticRecovery(null, Runnable::run);
        recovery.onBranchStart();
        assertThat(recovery.enableCommand()).isNull();
        assertThat(recovery.isLeftToOperator()).isFalse();
        assertThat(log).isEmpty();
    }
}
