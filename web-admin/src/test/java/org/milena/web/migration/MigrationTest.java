package org.milena.web.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.milena.web.connect.ConfigText;

class MigrationTest {

    @Test
    void whatDelaysTheCutOverComesFirst() {
        Migration migration = Migration.of(ConfigText.parseObject("""
                {"name":"m","state":"COPYING","lag":7,"schemas":{"copied":2},
                 "topics":[{"name":"a","partitions":1,"lag":0},{"name":"b","partitions":3,"lag":7}],
                 "groups":[{"name":"g","canSwitch":true},{"name":"h","canSwitch":false,"reason":"It lags."}]}"""));
        assertThat(migration.lag()).isEqualTo(7);
        assertThat(migration.topics()).extracting(Migration.Topic::name).containsExactly("b", "a");
        assertThat(migration.groups()).extracting(Migration.Group::name).containsExactly("h", "g");
        assertThat(migration.schemas()).isEqualTo(new Migration.Schemas(2, -1, ""));
    }

    @Test
    void anUnreachableSourceIsNotShownAsCaughtUp() {
        Migration migration = Migration.of(ConfigText.parseObject("""
                {"name":"m","state":"FAILED","error":"Timed out","lag":0,"topics":[{"name":"a","partitions":0,"lag":0}]}"""));
        assertThat(migration.isMeasured()).isFalse();
        assertThat(migration.topics()).containsExactly(new Migration.Topic("a", -1, -1));
    }
}
