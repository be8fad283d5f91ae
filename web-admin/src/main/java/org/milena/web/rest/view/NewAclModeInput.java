package org.milena.web.rest.view;

/** The wanted ACL mode, in any case. */
public record NewAclModeInput(String mode) {
}
