package gotourl.http.api.yourls;

import gotourl.http.api.Api;
import gotourl.http.api.compat.CompatibleApi;
import gotourl.http.api.compat.KeyAuthentication;
import gotourl.http.api.compat.NativeReply;
import gotourl.http.api.message.AccessDenied;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;

/** Serves {@code /yourls-api.php}. */
public final class YourlsApi implements CompatibleApi {
  private final KeyAuthentication authentication;

  public YourlsApi(Api api) {
    this.authentication = new KeyAuthentication(api);
  }

  @Override
  public ApiResponse handle(ApiRequest request) throws ApiException {
    authentication.byKey(request, "");
    throw AccessDenied.notFound();
  }

  @Override
  public ApiResponse translate(ApiRequest request, NativeReply problem) {
    return problem.response();
  }
}
