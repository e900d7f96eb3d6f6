package gotourl.access;

import java.util.Optional;

/** Learns of the users that an identity provider or a proxy has created or changed. May block. */
public interface ExternalUserListener {

  /** Called after the change has been saved. {@code before} is empty for a new user. */
  void saved(Optional<User> before, User after);
}
