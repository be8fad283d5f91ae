package org.milena.setup.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Names in the scripts for {@code jboss-cli}. */
class JBossCliTest {

    @Test
    void anExistingNameIsEscaped() {
        assertThat(JBossCli.quoteExisting("shop.a\\.b\"$`")).isEqualTo("\"shop.a\\\\.b\\\"\\$\\`\"");
    }

    @Test
    void aNameCannotBeginAnotherCommand() {
        assertThatThrownBy(() -> JBossCli.quoteExisting("a\n:shutdown")).isInstanceOf(SwitchException.class);
    }
}
