package org.milena.web.users;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Locale;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Page;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.ListParameters;

/** The list of users, sorted by name. The URL's query parameters select the search text and the page. */
@Named
@RequestScoped
public class UserList {

    @EJB
    private Users users;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    private Page<User> page;

    /** Called before rendering starts, so that a user who is not an administrator gets an error message instead of a partly rendered page. */
    public void load() {
        String search = parameters.getSearch().toLowerCase(Locale.ROOT);
        List<User> found = users.list(me.caller()).stream().filter(user -> user.name().toLowerCase(Locale.ROOT).contains(search)).toList();
        int from = Math.min(parameters.getFrom(), found.size());
        page = new Page<>(found.subList(from, Math.min(from + parameters.getSize(), found.size())), found.size());
    }

    public Page<User> getPage() {
        return page;
    }
}
