package org.milena.web.security.page;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclOperations;
import org.milena.web.jms.JmsLabels;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.milena.web.security.Typed;
import org.omnifaces.util.Faces;

/** The list of ACLs, and the form that adds one. */
@Named
@RequestScoped
public class AclPage {

    @EJB
    private AclOperations acls;

    @Inject
    private CurrentUser me;

    @Inject
    private JmsLabels jmsLabels;

    @Inject
    private ListParameters asked;

    @Inject
    private Notices notices;

    private Page<Acl> page;

    public void load() {
        String search = jmsLabels.searchText(asked.getSearch());
        page = Await.result(acls.list(me.caller(), new ListQuery(search, asked.getFrom(), asked.getSize())));
    }

    /** Then shows the principal's ACLs, so that the new one and its warning are not on a later page. */
    public void create() {
        Acl acl = Typed.acl(field("principal"), field("host"), field("permission"), field("operation"), field("resourceType"), field("patternType"),
                field("resourceName"));
        Await.result(acls.create(me.caller(), List.of(acl)));
        notices.addAndRedirect(Texts.of("Security", "acl.created", acl), CurrentUrl.of("acls", "q", acl.principal()));
    }

    private static String field(String name) {
        return Faces.getRequestParameter(name);
    }

    public Page<Acl> getPage() {
        return page;
    }
}
