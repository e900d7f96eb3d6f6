package gotourl.http.api.shlink;

import gotourl.http.api.Api;
import gotourl.http.api.compat.CompatibleApi;
import gotourl.http.api.compat.KeyAuthentication;
import gotourl.http.api.compat.NativeReply;
import gotourl.http.api.message.AccessDenied;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;

/** Serves {@code /rest}. */
public final class ShlinkApi implements CompatibleApi {
  private final KeyAuthentication authentication;

  public ShlinkApi(Api api) {
    this.authentication = new KeyAuthentication(api);
  }

  @Override
  public ApiResponse handle(ApiRequest request) throws ApiException {
    authentication.byKey(request, request.header("X-Api-Key"));
    throw AccessDenied.notFound();
  }

  @Override
  public ApiResponse translate(ApiRequest request, NativeReply problem) {
    return problem.response();
  }
}
