package gotourl.api.endpoint;

import gotourl.access.Credential;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.Privilege;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.json.JsonType;
import gotourl.link.ReuseRule;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.document.Shares;
import gotourl.link.redirect.SimulatedVisit;
import gotourl.link.service.VersionMatch;
import gotourl.link.url.RequestUrl;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A request after routing, with its authenticated caller, path variables and declared parameters.
 */
public final class RoutedCall implements ApiRequest {

  /** The query parameter that selects the domain of the short code in the path. */
  public static final Spec DOMAIN =
      new Spec(
          "domain",
          "The domain of the link. Omit it or use DEFAULT for the default domain.",
          JsonType.TEXT.withDefault(DomainKey.DEFAULT_NAME));

  private static final String SHORT_CODE = "shortCode";
  private static final String EXTERNAL_ID = "externalId";

  private final ApiRequest request;
  private final Map<String, String> variables;
  private final List<RequestField> declared;
  private final @Nullable Caller caller;
  private final @Nullable CallerAccess access;
  private final @Nullable List<Parameter> parameters;
  private final Optional<String> domain;

  private final List<Shares.Change> changedShares = new ArrayList<>();

  /** The result of {@link #link}, so that a guard and its handler concern the same link. */
  private @Nullable LinkName link;

  /**
   * Wraps a request. If the path names a link, the {@link #DOMAIN} parameter selects the link's
   * domain and is removed from the query parameters. {@code caller} and {@code access} are null for
   * a public route.
   */
  public RoutedCall(
      ApiRequest request,
      Map<String, String> variables,
      List<RequestField> declared,
      @Nullable Caller caller,
      @Nullable CallerAccess access)
      throws ApiException {
    this.request = request;
    this.variables = variables;
    this.declared = declared;
    this.caller = caller;
    this.access = access;
    List<Parameter> all = request.parameters();
    if (all == null || !namesLink(variables.keySet())) {
      this.parameters = all;
      this.domain = Optional.empty();
      return;
    }
    List<Parameter> domains =
        all.stream().filter(each -> each.name().equals(DOMAIN.name())).toList();
    if (domains.size() > 1) {
      throw new ApiException(FieldError.shape(DOMAIN.name(), RequestField.REPEATED).response());
    }
    this.parameters = all.stream().filter(each -> !domains.contains(each)).toList();
    this.domain = domains.stream().map(Parameter::value).findFirst();
  }

  private RoutedCall(RoutedCall original, Map<String, String> variables) {
    this.request = original.request;
    this.variables = variables;
    this.declared = List.of();
    this.caller = original.caller;
    this.access = original.access;
    this.parameters = List.of();
    this.domain = Optional.empty();
  }

  /** Returns a call by the same caller to another path, without parameters. */
  public RoutedCall to(Map<String, String> otherVariables) {
    return new RoutedCall(this, otherVariables);
  }

  AuditedCall audited(AuditedCall.Reader reader) {
    return new AuditedCall(
        this,
        Optional.ofNullable(caller).map(Caller::credential),
        caller != null && caller.proof() == Caller.Proof.SECRET,
        variables,
        reader);
  }

  public Caller caller() {
    return Objects.requireNonNull(caller, "a public route has no caller");
  }

  public Credential credential() {
    return caller().credential();
  }

  public CallerAccess access() {
    return Objects.requireNonNull(access, "a public route has no caller");
  }

  public String variable(String name) {
    return Objects.requireNonNull(variables.get(name), name);
  }

  /** Returns whether a path with these variables names a link, and so takes {@link #DOMAIN}. */
  static boolean namesLink(Collection<String> variables) {
    return variables.contains(SHORT_CODE) || variables.contains(EXTERNAL_ID);
  }

  /** Returns the link in the path. Throws 404 if the caller has no link with its external ID. */
  public LinkName link() throws ApiException {
    if (link == null) {
      link =
          variables.containsKey(EXTERNAL_ID)
              ? new LinkName(
                  access().link(access().externalId(variable(EXTERNAL_ID), domain)).key().code(),
                  domain)
              : new LinkName(variable(SHORT_CODE), domain);
    }
    return link;
  }

  /** Changes the link that the path names, and returns the outcome. */
  public <O> O change(
      Class<O> type, VersionMatch versions, BiFunction<LinkKey, VersionMatch, O> change)
      throws ApiException {
    return variables.containsKey(EXTERNAL_ID)
        ? access()
            .links()
            .change(type, access().externalId(variable(EXTERNAL_ID), domain), versions, change)
        : change.apply(access().key(link()), versions);
  }

  /** Returns the query parameters of this type that the route declares. */
  public <P extends RequestField> Set<P> declared(Class<P> type) {
    return declared.stream().map(type::cast).collect(Collectors.toSet());
  }

  /** Validates the query of a route that declares only {@link Spec}s, and returns one flag. */
  public boolean flag(Spec parameter) throws ApiException {
    FieldErrors faults = new FieldErrors();
    boolean isSet =
        RequestField.flag(
            RequestField.texts(this, declared(Spec.class), faults), parameter, faults);
    faults.throwIfAny();
    return isSet;
  }

  /** Returns whether the request only asks for its {@linkplain EffectsJson effects}. */
  public boolean listsEffects() throws ApiException {
    return declared.contains(EffectsJson.DRY_RUN) && flag(EffectsJson.DRY_RUN);
  }

  /** Adds a side effect on a share to the audit log. The route must declare what it audits. */
  public void audit(Shares.Change change) {
    changedShares.add(change);
  }

  List<Shares.Change> changedShares() {
    return changedShares;
  }

  @Override
  public String method() {
    return request.method();
  }

  @Override
  public @Nullable List<String> segments() {
    return request.segments();
  }

  @Override
  public @Nullable List<Parameter> parameters() {
    return parameters;
  }

  @Override
  public String header(String name) {
    return request.header(name);
  }

  @Override
  public String session() {
    return request.session();
  }

  @Override
  public Optional<ApiResponse.Field> sessionCookie(String token) {
    return request.sessionCookie(token);
  }

  @Override
  public Optional<ApiResponse.Field> flowCookie(String value) {
    return request.flowCookie(value);
  }

  @Override
  public String clientIp() {
    return request.clientIp();
  }

  @Override
  public PasswordAttempts passwordAttempts() {
    return request.passwordAttempts();
  }

  @Override
  public SimulatedVisit simulate(RequestUrl url) {
    return request.simulate(url);
  }

  @Override
  public Privilege privilege() {
    return request.privilege();
  }

  @Override
  public Optional<ReuseRule> reuse() {
    return request.reuse();
  }

  @Override
  public byte[] body() {
    return request.body();
  }

  @Override
  public void whenGivenUp(Runnable giveUp) {
    request.whenGivenUp(giveUp);
  }
}
