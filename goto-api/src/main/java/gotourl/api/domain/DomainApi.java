package gotourl.api.domain;

import static gotourl.access.Scope.ADMIN;
import static gotourl.access.Scope.READ;
import static gotourl.api.openapi.Operation.ResponseHeader.LOCATION;
import static gotourl.api.openapi.Operation.ResponseHeader.WARNING;

import gotourl.api.endpoint.ApiRoute.Section;
import gotourl.api.endpoint.AuditSubject;
import gotourl.api.endpoint.EffectsJson;
import gotourl.api.endpoint.RouteGroup;
import gotourl.api.message.Problem;
import gotourl.api.openapi.Operation.Content;
import gotourl.audit.AuditAction;
import gotourl.json.JsonType;
import gotourl.link.ShortUrls;
import gotourl.reference.References;
import java.util.List;

/** The API of domains. */
public final class DomainApi {

  private final DomainsResource domains;

  public DomainApi(ShortUrls urls, References references) {
    this.domains = new DomainsResource(urls, references);
  }

  /** Returns the example of a domain for the OpenAPI document. */
  public static String example() {
    return DomainJson.example();
  }

  public static final class Routes extends RouteGroup<DomainApi> {

    public Routes() {
      section = Section.DOMAINS;
      route("GET", "/domains", "listDomains", "List domains")
          .needs(READ)
          .returns(200, "DomainList")
          .handler((api, call) -> api.domains.list(call));
      route("POST", "/domains", "createDomain", "Add a domain")
          .needs(ADMIN)
          .body(Content.json("NewDomain"))
          .returns(201, "Domain", LOCATION, WARNING)
          .problems(
              Problem.FORBIDDEN,
              Problem.DOMAIN_EXISTS,
              Problem.REFUSED,
              Problem.NOT_SAVED,
              Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.DOMAIN_CREATED, AuditSubject.DOMAIN)
          .handler((api, call) -> api.domains.create(call));
      route("GET", "/domains/{name...}", "getDomain", "Get a domain")
          .needs(READ)
          .returns(200, "Domain")
          .handler((api, call) -> api.domains.show(call));
      route("PATCH", "/domains/{name...}", "updateDomain", "Update a domain")
          .needs(ADMIN)
          .body(Content.mergePatch("DomainChange"))
          .returns(200, "Domain", WARNING)
          .problems(Problem.FORBIDDEN, Problem.REFUSED, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.DOMAIN_UPDATED, AuditSubject.DOMAIN)
          .handler((api, call) -> api.domains.change(call));
      route("DELETE", "/domains/{name...}", "deleteDomain", "Delete a domain that has no links")
          .needs(ADMIN)
          .query(EffectsJson.DRY_RUN)
          .returns(200, "Effects")
          .returns(204, WARNING)
          .problems(
              Problem.FORBIDDEN, Problem.DOMAIN_IN_USE, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.DOMAIN_DELETED, AuditSubject.DOMAIN)
          .handler((api, call) -> api.domains.remove(call));
    }

    @Override
    public List<JsonType<?>> schemas() {
      return List.of(DomainJson.DOMAIN, DomainJson.NEW_DOMAIN, DomainJson.CHANGE, DomainJson.LIST);
    }
  }
}
