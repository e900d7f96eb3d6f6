package gotourl.api.message;

import gotourl.api.message.FieldError.FieldErrors;
import gotourl.json.JsonObject;
import gotourl.json.RequestValues;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks the content types of request bodies. */
public final class ContentTypes {

  public static final String NDJSON = "application/x-ndjson";

  public static final List<String> JSON = List.of(ApiResponse.JSON);
  public static final List<String> MERGE_PATCH =
      List.of("application/merge-patch+json", ApiResponse.JSON);

  private ContentTypes() {}

  public static Map<String, @Nullable Object> read(
      ApiRequest call, List<String> types, FieldErrors faults) throws ApiException {
    requireReadable(call, types);
    return JsonBody.read(call.body(), faults);
  }

  /** Reads a request's body, and throws if it has any errors. */
  public static RequestValues read(
      ApiRequest call, List<String> types, JsonObject<RequestValues> request) throws ApiException {
    return read(call, types, request, new RequestValues());
  }

  public static <T> T read(ApiRequest call, List<String> types, JsonObject<T> request, T target)
      throws ApiException {
    FieldErrors faults = new FieldErrors();
    request.read(read(call, types, faults), target, faults);
    faults.throwIfAny();
    return target;
  }

  public static boolean isOf(String contentType, String type) {
    return bare(contentType).equals(type);
  }

  private static String bare(String contentType) {
    return contentType.split(";", -1)[0].strip().toLowerCase(Locale.ROOT);
  }

  public static void requireReadable(ApiRequest call, List<String> types) throws ApiException {
    String encoding = call.header("Content-Encoding");
    if (!encoding.isEmpty() && !encoding.equalsIgnoreCase("identity")) {
      throw new ApiException(
          Problem.of(
                  Problem.UNSUPPORTED,
                  "Compressed request bodies are not supported. Send the body uncompressed.")
              .with("Accept-Encoding", "identity"));
    }
    String[] type = call.header("Content-Type").split(";", -1);
    if (!types.contains(bare(type[0]))) {
      throw unsupported(call, "Send the body as " + String.join(" or ", types) + ".");
    }
    for (int i = 1; i < type.length; i++) {
      String parameter = type[i].strip().toLowerCase(Locale.ROOT).replace("\"", "");
      if (parameter.startsWith("charset=") && !parameter.equals("charset=utf-8")) {
        throw unsupported(call, "Send the body in UTF-8.");
      }
    }
  }

  private static ApiException unsupported(ApiRequest call, String detail) {
    ApiResponse response = Problem.of(Problem.UNSUPPORTED, detail);
    return new ApiException(call.method().equals("PATCH") ? withPatchTypes(response) : response);
  }

  /** Adds the Accept-Patch header, as RFC 5789 requires for OPTIONS and status 415. */
  public static ApiResponse withPatchTypes(ApiResponse response) {
    return response.with("Accept-Patch", String.join(", ", MERGE_PATCH));
  }
}
