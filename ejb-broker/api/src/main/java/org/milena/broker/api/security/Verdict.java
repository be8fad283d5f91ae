package org.milena.broker.api.security;

/**
 * The decision on an {@link Access} under enforcement, with the rule that made it.
 *
 * @param acl   the deciding ACL for {@link Rule#ALLOW_ACL} and {@link Rule#DENY_ACL}; otherwise null
 * @param grant the narrowest ACL that would allow the access, for any host; null unless the rule is {@link Rule#NO_MATCHING_ACL}, and null if no ACL
 *              can name just this principal and resource
 */
public record Verdict(Rule rule, Acl acl, Acl grant) {

    /** The rules, in the order in which they are tried. */
    public enum Rule {
        /** ANONYMOUS may never change users, credentials, ACLs, quotas or security configs. */
        ANONYMOUS(false, "ANONYMOUS may never change security settings"),
        SUPER_USER(true, "The principal is listed in super.users"),
        ADMINISTRATOR(true, "The user has the administrator role"),
        DENY_ACL(false, "A DENY ACL matches"),
        ALLOW_ACL(true, "An ALLOW ACL matches"),
        ROLE(true, "The user's role and prefixes allow it"),
        NO_ACL_FOUND(true, "The resource has no ACL, and allow.everyone.if.no.acl.found is true"),
        NO_MATCHING_ACL(false, "No ACL or role allows it");

        private final boolean allows;
        private final String description;

        Rule(boolean allows, String description) {
            this.allows = allows;
            this.description = description;
        }
    }

    public boolean isAllowed() {
        return rule.allows;
    }

    /** The deciding rule as a sentence without a final period. It may contain names that clients have chosen. */
    public String explanation() {
        return acl == null ? rule.description : rule.description + ": " + acl;
    }
}
