package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaType;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.QuotaLimits;
import org.milena.web.rest.json.InvalidFieldException;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.QuotaChangeInput;
import org.milena.web.rest.view.QuotaView;
import org.milena.web.rest.view.ThrottledClientView;

/** Client quotas, and the clients that they throttle. */
@Path("quotas")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class QuotaResource {

    @EJB
    private QuotaOperations quotas;
    @Inject
    private CurrentUser me;
    @Inject
    private Replies replies;

    @GET
    public CompletionStage<Listed<QuotaView>> list() {
        return replies.respond(quotas.list(me.caller()), all -> Listed.unpaged(all.stream().map(QuotaView::of).toList()));
    }

    @PATCH
    public CompletionStage<Void> alter(QuotaChangeInput change) {
        Map<QuotaType, Double> set = new EnumMap<>(QuotaType.class);
        Set<QuotaType> remove = EnumSet.noneOf(QuotaType.class);
        change.limits().forEach((key, text) -> {
            QuotaType type = QuotaType.forKey(key).orElseThrow(() -> new InvalidFieldException("limits." + key,
                    "is not a quota. Known quotas: " + Arrays.stream(QuotaType.values()).map(QuotaType::key).toList()));
            if (text == null) {
                remove.add(type);
            } else if (QuotaLimits.isInBits(type, text)) {
                throw new InvalidFieldException("limits." + key, "has a lowercase b, which means bits. Specify bytes, such as \"10 MB\"");
            } else {
                set.put(type, QuotaLimits.parse(type, text).orElseThrow(() -> new InvalidFieldException("limits." + key,
                        "must be a number above 0" + (type.isByteRate() ? ", a size such as \"10 MB\"" : "") + ", or null to remove the limit")));
            }
        });
        return replies.respond(quotas.alter(me.caller(), new Entity(change.entity()), set, remove), Function.identity());
    }

    @GET
    @Path("throttled")
    public CompletionStage<Listed<ThrottledClientView>> throttled() {
        return replies.respond(quotas.throttled(me.caller()), all -> Listed.unpaged(all.stream().map(ThrottledClientView::of).toList()));
    }
}
