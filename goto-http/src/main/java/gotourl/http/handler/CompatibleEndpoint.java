package gotourl.http.handler;

import gotourl.api.Api;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.PasswordAttempts;
import gotourl.compat.CompatibleApi;
import gotourl.compat.NativeReply;
import gotourl.compat.shlink.ShlinkApi;
import gotourl.compat.yourls.YourlsApi;
import gotourl.http.limit.ClientRateLimiter;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.message.Form;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.UrlField;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The API of Shlink or YOURLS. Its callers are other sites and apps, so only API keys count. */
final class CompatibleEndpoint implements ApiEndpoint {
  /** At this rate, guessing a YOURLS signature of ten hexadecimal digits takes 35,000 years. */
  static final Rate WRONG_KEYS = new Rate(30, Duration.ofMinutes(1));

  /** The ID that local clients and those behind an untrusted proxy share, as they look the same. */
  private static final long INDISTINCT_CLIENTS = 1;

  private final CompatibleApi api;
  private final List<String> root;
  private final UrlField url;
  private final boolean readsForms;
  private final ClientRateLimiter wrongKeys;

  private CompatibleEndpoint(
      CompatibleApi api,
      String root,
      UrlField url,
      boolean readsForms,
      ClientRateLimiter wrongKeys) {
    this.api = api;
    this.root = List.of(root);
    this.url = url;
    this.readsForms = readsForms;
    this.wrongKeys = wrongKeys;
  }

  /**
   * Creates the limit on wrong API keys, which both APIs share because they accept the same keys.
   */
  static ClientRateLimiter newLimiter() {
    return new ClientRateLimiter(Optional.of(WRONG_KEYS), System::nanoTime);
  }

  static ApiEndpoint shlink(Api api, ClientRateLimiter wrongKeys) {
    return new CompatibleEndpoint(
        new ShlinkApi(api), ApiTarget.SHLINK_ROOT, UrlField.SHLINK, false, wrongKeys);
  }

  static ApiEndpoint yourls(Api api, ClientRateLimiter wrongKeys) {
    return new CompatibleEndpoint(
        new YourlsApi(api), ApiTarget.YOURLS_ROOT, UrlField.YOURLS, true, wrongKeys);
  }

  @Override
  public @Nullable List<String> segments(Request request) {
    return ApiTarget.segments(request.rawPath(), root);
  }

  /** Returns the query parameters, followed by the fields of a form if this API reads forms. */
  @Override
  public @Nullable List<Parameter> parameters(Request request) {
    List<Parameter> query = QueryString.parameters(url.read(request.query()).fields());
    List<Map.Entry<String, String>> form =
        readsForms ? Form.bodyFields(request, body -> url.read(body).fields()) : List.of();
    if (query == null || form == null) {
      return null;
    }
    List<Parameter> all = new ArrayList<>(query);
    form.forEach(field -> all.add(new Parameter(field.getKey(), field.getValue())));
    return all;
  }

  @Override
  public @Nullable SessionCookies cookies() {
    return null;
  }

  @Override
  public PasswordAttempts attempts(Request request) {
    long id = wrongKeys.clientId(request.client());
    long client = id == ClientRateLimiter.NOT_COUNTED ? INDISTINCT_CLIENTS : id;
    return new PasswordAttempts() {
      @Override
      public Duration spend(long account) {
        return Duration.ofNanos(wrongKeys.spend(client));
      }

      @Override
      public void refund(long account) {
        wrongKeys.refund(client);
      }
    };
  }

  @Override
  public boolean isStreamed(ApiCall call) {
    return api.isStreamed(call);
  }

  /** Clients request several pages at once, which must not use up the slots of bulk requests. */
  @Override
  public boolean isLive(ApiCall call) {
    return true;
  }

  @Override
  public Response handle(ApiCall call) {
    try {
      return call.reply(
          Api.attempt(() -> api.handle(call)).withWarnings(url.warnings(call.request())));
    } catch (ApiException refused) {
      return call.fail(refused.response());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public @Nullable ApiResponse handleStreamed(StreamedApiCall call) throws IOException {
    try {
      return Api.attempt(() -> Optional.ofNullable(api.stream(call))).orElse(null);
    } catch (ApiException refused) {
      return translate(call, refused.response());
    }
  }

  @Override
  public ApiResponse translate(ApiCall call, ApiResponse problem) {
    return api.translate(call, NativeReply.of(problem));
  }

  @Override
  public ApiResponse finish(ApiCall call, ApiResponse response) {
    return api.finish(call, response);
  }
}
