package gotourl.api.message;

/** Ends a request with an error response. Thrown and caught within the API. */
public final class ApiException extends Exception {

  private final transient ApiResponse response;

  public ApiException(ApiResponse response) {
    super(null, null, false, false);
    this.response = response;
  }

  public ApiException(Problem problem, String detail) {
    this(Problem.of(problem, detail));
  }

  public ApiResponse response() {
    return response;
  }
}
