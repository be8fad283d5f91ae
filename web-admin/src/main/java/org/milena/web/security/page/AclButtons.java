package org.milena.web.security.page;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * The buttons that grant or delete one ACL. A button's value is the whole ACL, because the list may have changed since it was shown. Their forms
 * must not copy the page's query into their action: a crafted link could then replace the value of the button that is pressed.
 */
@Named
@RequestScoped
public class AclButtons {

    private static final int FIELDS = 7;

    @EJB
    private AclOperations acls;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    /** The value of a button for this ACL. */
    public String value(Acl acl) {
        return Stream.of(acl.principal(), acl.host(), acl.permission(), acl.operation(), acl.resourceType(), acl.patternType(), acl.resourceName())
                .map(field -> URLEncoder.encode(field.toString(), StandardCharsets.UTF_8)).collect(Collectors.joining(","));
    }

    static Acl parse(String value) {
        try {
            List<String> fields = Stream.of(value.split(",", FIELDS)).map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8)).toList();
            return new Acl(fields.get(0), fields.get(1), Acl.Permission.valueOf(fields.get(2)), Acl.Operation.valueOf(fields.get(3)),
                    Acl.ResourceType.valueOf(fields.get(4)), Acl.PatternType.valueOf(fields.get(5)), fields.get(6));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new InputException(Texts.of("Security", "invalid.button"));
        }
    }

    public void grant() {
        Acl acl = parse(Faces.getRequestParameter("grant"));
        Await.result(acls.create(me.caller(), List.of(acl)));
        notices.addAndRedirect(Texts.of("Security", "acl.created", acl), back());
    }

    public void delete() {
        Acl acl = parse(Faces.getRequestParameter("delete"));
        int deleted = Await.result(acls.delete(me.caller(), List.of(acl)));
        notices.addAndRedirect(Texts.of("Security", deleted == 0 ? "acl.gone" : "acl.deleted", acl), back());
    }

    /** The page as it was shown. */
    private static String back() {
        String query = Faces.getRequestParameter("query");
        return Faces.getRequestURI() + (query == null || query.isEmpty() ? "" : "?" + query);
    }
}
