package gotourl.http.redirect;

import gotourl.link.redirect.Redirector;
import gotourl.link.service.Passwords;
import gotourl.visitor.VisitorFactory;

/**
 * The services that {@link RedirectHandler} needs. The caller is responsible for closing {@code
 * passwords}.
 */
public record RedirectServices(
    Redirector redirector, VisitorFactory visitors, Passwords passwords) {}
