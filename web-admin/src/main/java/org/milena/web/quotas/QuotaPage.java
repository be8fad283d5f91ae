package org.milena.web.quotas;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaOperations.ThrottledClient;
import org.milena.broker.api.security.QuotaType;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Notices;
import org.milena.web.page.QuotaLimits;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** Lists the quotas and the throttled clients, and removes quotas. */
@Named
@RequestScoped
public class QuotaPage {

    @EJB
    private QuotaOperations quotas;
    @Inject
    private CurrentUser me;
    @Inject
    private ListParameters asked;
    @Inject
    private Notices notices;

    private List<QuotaRow> rows = List.of();
    private List<ThrottledClient> throttled = List.of();

    /** Runs before anything is shown, so that a user without the role sees only the refusal. */
    public void load() {
        rows = Await.result(quotas.list(me.caller())).stream().map(QuotaRow::new).toList();
        throttled = Await.result(quotas.throttled(me.caller()));
    }

    public Page<QuotaRow> getPage() {
        List<QuotaRow> found = rows.stream().filter(row -> row.matches(asked.getSearch()))
                .filter(row -> getUser() == null || row.canApplyTo(getUser())).toList();
        return new Page<>(found.stream().skip(asked.getFrom()).limit(asked.getSize()).toList(), found.size());
    }

    /** The user to whom the list is narrowed, or null. */
    public String getUser() {
        String user = Faces.getRequestParameter("user");
        return user == null || user.isEmpty() ? null : user;
    }

    public List<ThrottledClient> getThrottled() {
        return throttled;
    }

    public String client(ThrottledClient client) {
        Map<String, String> names = new HashMap<>();
        names.put(Entity.USER, client.user());
        names.put(Entity.CLIENT_ID, client.clientId());
        names.put(Entity.IP, client.ip());
        names.values().removeIf(name -> name == null);
        return QuotaRow.describe(names);
    }

    public String limit(ThrottledClient client) {
        return Texts.of("Quotas", client.type().key()) + ": " + QuotaLimits.format(client.type(), client.limit());
    }

    public String rate(ThrottledClient client) {
        return client.type().isByteRate() ? Format.bytes(Math.round(client.rate())) + "/s"
                : Format.rate(client.rate()) + (client.type() == QuotaType.REQUEST_PERCENTAGE ? " %" : "/s");
    }

    /** By the id on the button that was pressed: the list may have changed since it was shown. */
    public void remove() {
        QuotaRow row = find(Faces.getRequestParameter("remove"));
        Await.result(quotas.alter(me.caller(), row.quota().entity(), Map.of(), row.quota().limits().keySet()));
        notices.addAndRedirect(Texts.of("Quotas", "removed", row.getEntity()), CurrentUrl.of("quotas"));
    }

    public QuotaRow find(String id) {
        return Await.result(quotas.list(me.caller())).stream().map(QuotaRow::new).filter(row -> row.getId().equals(id)).findAny()
                .orElseThrow(() -> new InputException(Texts.of("Quotas", "gone")));
    }
}
