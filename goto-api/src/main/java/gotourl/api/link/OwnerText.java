package gotourl.api.link;

import static gotourl.json.JsonType.TEXT;

import gotourl.access.UserProfile;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.message.FieldError;
import gotourl.json.InvalidValueException;
import gotourl.owner.Owner;
import gotourl.owner.OwnerRules;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses the ways in which a caller can name an owner, and words the errors. */
record OwnerText(CallerAccess caller) {

  static final String EMPTY = "must not be empty; use \"none\" for no owner";

  private static final String NONE = "none";
  private static final String ME = "me";
  private static final String MINE = "mine";

  /** Parses an owner. An ID need not exist, so that the links of a deleted user can be named. */
  Owner parse(@Nullable Object json) throws InvalidValueException {
    String text = json == null ? NONE : TEXT.parse(json);
    if (text.equals(NONE)) {
      return Owner.NONE;
    }
    if (text.equals(ME)) {
      requireUser(text);
      return caller.user();
    }
    Optional<Owner> owner = Owner.parse(text);
    if (owner.isPresent()) {
      return owner.get();
    }
    if (!UserProfile.isEmail(text)) {
      throw InvalidValueException.value(
          "must be user:ID, group:NAME, the email address of a user, \"me\" or \"none\"",
          "invalid-owner",
          "");
    }
    return caller.directory().withEmail(text).orElseThrow(() -> unknownUser(text));
  }

  /** Parses an owner who may have been deleted, and whose email address is then no longer known. */
  Owner parseFormer(String text) throws InvalidValueException {
    if (Owner.parse(text).isEmpty()
        && UserProfile.isEmail(text)
        && caller.directory().withEmail(text).isEmpty()) {
      throw InvalidValueException.value(
          "must be an existing user, but "
              + text
              + " is unknown; name a deleted user by the user:ID that is shown as the owner of their links",
          "unknown-owner",
          text);
    }
    return parse(text);
  }

  /** Parses the owners that a list is filtered by. */
  Set<Owner> parseFilter(String text) throws InvalidValueException {
    if (text.isEmpty()) {
      throw InvalidValueException.shape(EMPTY);
    }
    if (text.equals(MINE)) {
      requireUser(text);
      return caller.owners();
    }
    return Set.of(parse(text));
  }

  private void requireUser(String text) throws InvalidValueException {
    if (caller.user().isNone()) {
      throw InvalidValueException.value(
          "cannot be \"" + text + "\", because this API key belongs to no user");
    }
  }

  /** Returns the error for a field whose owner was refused. */
  static FieldError error(String field, Owner owner, OwnerRules.Refusal reason) {
    String text = owner.text();
    InvalidValueException error =
        switch (reason) {
          case UNKNOWN_USER -> unknownUser(text);
          case DISABLED_USER ->
              InvalidValueException.value(
                  "must be an enabled user, but " + text + " is disabled", "disabled-owner", text);
          case UNKNOWN_GROUP ->
              InvalidValueException.value(
                  "must be an existing group, but no user is in " + text,
                  "unknown-group",
                  owner.group().orElseThrow());
          case OWNER_REQUIRED ->
              InvalidValueException.value(
                  "is required, because only editors and admins can leave a link without one",
                  "owner-required",
                  "");
          case NOT_OWN ->
              InvalidValueException.value(
                  "of a new link must be you or one of your groups", "foreign-owner", "");
        };
    return FieldError.of(field, error);
  }

  private static InvalidValueException unknownUser(String text) {
    return InvalidValueException.value(
        "must be an existing user, but " + text + " is unknown", "unknown-owner", text);
  }
}
