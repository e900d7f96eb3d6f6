package gotourl.http.api.user;

import gotourl.access.NewCredential;
import gotourl.access.UserPasswords;
import gotourl.access.UserProfile;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the members of a JSON body one by one, and reports all errors together. */
final class BodyReader {

  interface Parser<T> {
    T parse(@Nullable Object json) throws InvalidValueException;
  }

  private final Map<String, @Nullable Object> unread;
  private final FieldErrors faults;

  BodyReader(Map<String, @Nullable Object> body, FieldErrors faults) {
    this.unread = new LinkedHashMap<>(body);
    this.faults = faults;
  }

  static BodyReader of(ApiRequest call, List<String> types) throws ApiException {
    FieldErrors faults = new FieldErrors();
    return new BodyReader(ContentTypes.read(call, types, faults), faults);
  }

  /** Returns a member's value, or empty if it is absent, null or invalid. */
  <T> Optional<T> optional(String name, Parser<T> parser) {
    unread.remove(name, null);
    return patched(name, parser);
  }

  /** Like {@link #optional}, for a merge patch. The parser gets null, which clears a field. */
  <T> Optional<T> patched(String name, Parser<T> parser) {
    return unread.containsKey(name) ? required(name, parser) : Optional.empty();
  }

  /** Returns a member's value, which is present once {@link #finish} has returned. */
  <T> Optional<T> required(String name, Parser<T> parser) {
    if (!unread.containsKey(name)) {
      faults.add(FieldError.shape(name, "is required"));
      return Optional.empty();
    }
    try {
      return Optional.of(parser.parse(unread.remove(name)));
    } catch (InvalidValueException reason) {
      reason.addTo(name, faults);
      return Optional.empty();
    }
  }

  /** Throws if a member was invalid or has not been read. */
  void finish() throws ApiException {
    unread.keySet().forEach(name -> faults.add(FieldError.shape(name, "is unknown")));
    faults.throwIfAny();
  }

  static String name(@Nullable Object json) throws InvalidValueException {
    String name = ApiTypes.text(json).strip();
    if (!UserProfile.isName(name)) {
      throw InvalidValueException.value(
          "must be 1 to %d characters long, without control characters"
              .formatted(NewCredential.MAX_NAME_LENGTH));
    }
    return name;
  }

  static String newPassword(@Nullable Object json) throws InvalidValueException {
    String password = ApiTypes.text(json);
    if (!UserPasswords.isAcceptable(password)) {
      throw InvalidValueException.value(
          "must be %d to %d characters long"
              .formatted(UserPasswords.MIN_LENGTH, UserPasswords.MAX_LENGTH));
    }
    return password;
  }
}
