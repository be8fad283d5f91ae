package org.milena.web.rest;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.milena.broker.api.access.OidcIdentity;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.InputException;
import org.milena.web.rest.view.CreatedTokenView;
import org.milena.web.rest.view.GeneratedPasswordView;
import org.milena.web.rest.view.IdentityView;
import org.milena.web.rest.view.Listed;
import org.milena.web.rest.view.NewApplicationUserInput;
import org.milena.web.rest.view.NewIdentityInput;
import org.milena.web.rest.view.NewTokenInput;
import org.milena.web.rest.view.PasswordInput;
import org.milena.web.rest.view.TokenView;
import org.milena.web.rest.view.UserUpdateInput;
import org.milena.web.rest.view.UserView;
import org.milena.web.users.Prefixes;

/** Manages the users of the console, the REST API and the Kafka listeners, and their tokens. */
@Path("users")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public class UserResource {

    @EJB
    private Users users;

    @Inject
    private CurrentUser me;

    @GET
    public Listed<UserView> list() {
        return Listed.unpaged(users.list(me.caller()).stream().map(this::view).toList());
    }

    private UserView view(User user) {
        return UserView.of(user, users.loginMethods(me.caller(), user.name()),
                users.oidcIdentity(me.caller(), user.name()).map(IdentityView::of));
    }

    /** Creates a user for a client application, and returns its generated password. The user has no role. */
    @POST
    public Response createApplicationUser(NewApplicationUserInput input, @Context UriInfo uriInfo) {
        String password;
        try {
            password = users.createApplicationUser(me.caller(), input.name(), me.loginExpiry());
        } catch (OperationException e) {
            throw new ProblemException(Problems.ofNewUser(e));
        }
        return Response.status(Response.Status.CREATED).header(HttpHeaders.LOCATION, Links.itemUrl(uriInfo, input.name()))
                .entity(new GeneratedPasswordView(input.name(), password)).build();
    }

    /** Any user may read their own account; reading another requires the administrator role. */
    @GET
    @Path("{name}")
    public UserView get(@PathParam("name") String name) {
        Optional<User> found = name.equals(me.getName()) ? users.find(name)
                : users.list(me.caller()).stream().filter(user -> user.name().equals(name)).findFirst();
        return found.map(this::view).orElseThrow(() -> new ProblemException(Problem.of(404, "User " + name + " does not exist")));
    }

    /** Creates a user, or alters one. */
    @PUT
    @Path("{name}")
    public Response save(@PathParam("name") String name, UserUpdateInput input) {
        Optional<User> stored = users.find(name);
        List<String> topics = prefixes("topics", Prefixes.TOPICS, input.topics(), stored.map(User::topics));
        List<String> groups = prefixes("groups", Prefixes.GROUPS, input.groups(), stored.map(User::groups));
        users.update(me.caller(), new Users.Update(name, input.role(), topics, groups, input.password()), me.loginExpiry());
        return Response.status(stored.isPresent() ? Response.Status.OK : Response.Status.CREATED).entity(get(name)).build();
    }

    /**
     * Parses the name prefixes of the topics or groups that a user may access. If the caller is not an administrator, the entries are returned
     * unparsed, so that the request reaches the broker, which rejects it and records the attempt in the audit log.
     */
    private List<String> prefixes(String field, Prefixes kind, List<String> entries, Optional<List<String>> stored) {
        try {
            return entries == null || !me.isAdministrator() ? entries : kind.read(entries, stored.orElse(List.of()));
        } catch (InputException e) {
            throw new ProblemException(Problem.of(400, e.getMessage()).withField(field));
        }
    }

    @DELETE
    @Path("{name}")
    public void delete(@PathParam("name") String name) {
        users.delete(me.caller(), name);
    }

    @PUT
    @Path("{name}/password")
    public void setPassword(@PathParam("name") String name, PasswordInput input) {
        users.setPassword(me.caller(), name, input.password(), me.loginExpiry());
    }

    /** Replaces the user's password with a generated one, and returns the new password. */
    @POST
    @Path("{name}/password")
    @Consumes(MediaType.WILDCARD)
    public GeneratedPasswordView generatePassword(@PathParam("name") String name) {
        return new GeneratedPasswordView(name, users.generatePassword(me.caller(), name, me.loginExpiry()));
    }

    /** Grants the user's role and prefixes to clients that log in under the same name with a certificate, a JWT, Kerberos or JAAS. */
    @PUT
    @Path("{name}/link")
    @Consumes(MediaType.WILDCARD)
    public void link(@PathParam("name") String name) {
        users.setLinked(me.caller(), name, true);
    }

    /** Reverts {@link #link}. */
    @DELETE
    @Path("{name}/link")
    public void unlink(@PathParam("name") String name) {
        users.setLinked(me.caller(), name, false);
    }

    /** Binds the user to a single sign-on (OIDC) identity. */
    @PUT
    @Path("{name}/identity")
    public void bind(@PathParam("name") String name, NewIdentityInput input) {
        users.setOidcIdentity(me.caller(), name, new OidcIdentity(input.issuer(), input.subject()), me.loginExpiry());
    }

    /** Removes the user's single sign-on identity. */
    @DELETE
    @Path("{name}/identity")
    public void unbind(@PathParam("name") String name) {
        users.setOidcIdentity(me.caller(), name, null, me.loginExpiry());
    }

    @GET
    @Path("{name}/tokens")
    public Listed<TokenView> tokens(@PathParam("name") String name) {
        return Listed.unpaged(users.tokens(me.caller(), name).stream().map(TokenView::of).toList());
    }

    @POST
    @Path("{name}/tokens")
    public Response createToken(@PathParam("name") String name, NewTokenInput input, @Context UriInfo uriInfo) {
        String secret = users.createToken(me.caller(), name, input.name(), input.expiresAt(), me.loginExpiry());
        return Response.status(Response.Status.CREATED).header(HttpHeaders.LOCATION, Links.itemUrl(uriInfo, input.name()))
                .entity(new CreatedTokenView(input.name(), secret, input.expiresAt())).build();
    }

    @DELETE
    @Path("{name}/tokens/{token}")
    public void revokeToken(@PathParam("name") String name, @PathParam("token") String token) {
        users.revokeToken(me.caller(), name, token);
    }
}
