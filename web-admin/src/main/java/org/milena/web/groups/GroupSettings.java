package org.milena.web.groups;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;
import org.milena.web.settings.ConfigValues;
import org.milena.web.settings.SettingsPage;
import org.omnifaces.util.Faces;

/** The configs of a share group. */
@Named
@RequestScoped
public class GroupSettings extends SettingsPage {

    private static final String OVERRIDE = "GROUP_CONFIG";

    @EJB
    private ShareGroupOperations shares;

    @Inject
    private CurrentUser me;

    @Override
    protected List<Setting> fetchConfigs() {
        if (getName().isEmpty()) {
            throw new InputException(Texts.of("Groups", "name.missing"));
        }
        return Await.result(shares.settings(me.caller(), getName()));
    }

    @Override
    protected void validate(Setting before, String after) {
        Await.result(shares.validateSettings(me.caller(), getName(), Collections.singletonMap(before.name(), after)));
    }

    @Override
    protected void alter(Setting before, String after) {
        Await.result(shares.alterSettings(me.caller(), getName(), Collections.singletonMap(before.name(), after)));
    }

    @Override
    protected List<String> consequences(Setting before, String after) {
        return switch (before.name()) {
            case ShareGroupOperations.DEAD_LETTER_TOPIC ->
                List.of(GroupKind.SHARE.text(after == null || after.isEmpty() ? "effect.no.dead.letters" : "effect.dead.letters"));
            case "share.auto.offset.reset" -> List.of(GroupKind.SHARE.text("effect.offset.reset"));
            case "milena.share.delayed.delivery.enable" -> switched("effect.delay.", after);
            case "milena.share.key.order.enable" -> switched("effect.order.", after);
            case "milena.share.pass.open.transactions.enable" -> switched("effect.pass.", after);
            case "milena.share.priority.enable" -> switched("effect.priority.", after);
            case "milena.jms.topic", "milena.jms.selector", "milena.jms.no.local", "milena.jms.shared" -> List.of(Texts.of("Jms", "effect.group"));
            default -> List.of();
        };
    }

    private static List<String> switched(String text, String value) {
        return List.of(GroupKind.SHARE.text(text + (Boolean.parseBoolean(value) ? "on" : "off")), GroupKind.SHARE.text("effect.switch"));
    }

    @Override
    protected List<String> resetConsequences(Setting before) {
        List<String> special = consequences(before, null);
        if (!special.isEmpty()) {
            return special;
        }
        String fallback = before.otherwise();
        return List.of(fallback == null ? Texts.of("Settings", "reset.plain")
                : Texts.of("Settings", "reset.effect", ConfigValues.describe(before.name(), fallback.substring(fallback.indexOf('=') + 1))));
    }

    @Override
    public String source(Setting each) {
        return isResettable(each) ? GroupKind.SHARE.text("override") : super.source(each);
    }

    @Override
    public String getAddress() {
        return CurrentUrl.of("group-settings", "name", getName());
    }

    @Override
    public boolean isChangeable(Setting each) {
        return me.isOperator();
    }

    @Override
    public boolean isResettable(Setting each) {
        return each.source().equals(OVERRIDE);
    }

    /** Read from the request, because Faces decides which buttons exist before it sets view parameters. */
    public String getName() {
        return Objects.requireNonNullElse(Faces.getRequestParameter("name"), "");
    }
}
