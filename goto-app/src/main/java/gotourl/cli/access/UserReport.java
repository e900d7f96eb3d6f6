package gotourl.cli.access;

import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.UserLookup.Account;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats users and their API keys for {@code goto users}. */
final class UserReport {

  private UserReport() {}

  /** Returns a table of users that has only its heading. */
  static Columns emptyTable() {
    return Columns.headed(
        "number", "name", "email", "role", "status", "sign-in", "last sign-in", "groups");
  }

  static void addRow(Columns table, Account user) {
    table.add(
        user.number(),
        user.name(),
        user.email(),
        role(user),
        status(user),
        user.signIn() + (user.hasTwoFactor() ? "+2fa" : ""),
        Columns.date(user.json().get("lastSignInAt")),
        JsonTree.text(user.json(), "groups"));
  }

  private static String role(Account user) {
    String domains = JsonTree.text(user.json(), "domains");
    return JsonTree.text(user.json(), "role") + (domains.isEmpty() ? "" : " (" + domains + ")");
  }

  private static String status(Account user) {
    if (Boolean.TRUE.equals(user.json().get("disabled"))) {
      return "disabled";
    }
    return Boolean.TRUE.equals(user.json().get("hasPassword")) || !user.signIn().equals("password")
        ? "active"
        : "invited";
  }

  /** Formats a user's fields, followed by tables of their API keys and passkeys, if any. */
  static List<String> details(Account user) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(user.json());
    fields.remove("keys");
    fields.remove("passkeys");
    List<String> lines = new ArrayList<>(ResultPrinter.fields(fields));
    if (!user.keys().isEmpty()) {
      lines.add("");
      // The table is never truncated, because revoking a key needs its whole ID.
      lines.addAll(keys(user).lines());
    }
    if (!user.passkeys().isEmpty()) {
      lines.add("");
      lines.addAll(passkeys(user).lines());
    }
    return lines;
  }

  private static Columns keys(Account user) {
    return Columns.headed("API key", "name", "scopes", "created", "last used", "expires")
        .addAll(user.keys(), "id", "name", "scopes", "createdAt", "lastUsedAt", "expiresAt");
  }

  private static Columns passkeys(Account user) {
    return Columns.headed("passkey", "name", "created", "last used")
        .addAll(user.passkeys(), "id", "name", "createdAt", "lastUsedAt");
  }
}
