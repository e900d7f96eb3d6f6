package gotourl.sequence;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The operations on tags, domains, backups and the server itself. */
final class ServerOperations {
  private ServerOperations() {}

  record RenameTag(String tag, String to) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return server.send("PATCH", "tags/" + tag, Json.of("name", to)).isAccepted();
    }

    @Override
    public boolean apply(Model model) {
      boolean isFree = to.equals(tag) || !model.tags.contains(to);
      return isFree && replaceTag(model, tag, List.of(to));
    }

    @Override
    public String toString() {
      return "rename the tag " + tag + " to " + to;
    }
  }

  record DeleteTag(String tag) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return server.send("DELETE", "tags/" + tag).isAccepted();
    }

    @Override
    public boolean apply(Model model) {
      return replaceTag(model, tag, List.of());
    }

    @Override
    public String toString() {
      return "delete the tag " + tag;
    }
  }

  /** Replaces a tag in all versions of all links, and returns whether it existed. */
  private static boolean replaceTag(Model model, String tag, List<String> replacement) {
    if (!model.tags.remove(tag)) {
      return false;
    }
    model.tags.addAll(replacement);
    for (ModelLink link : model.links) {
      link.history.replaceAll(content -> {
        Set<String> tags = new HashSet<>(content.tags());
        if (tags.remove(tag)) {
          tags.addAll(replacement);
        }
        return content.withTags(tags);
      });
    }
    return true;
  }

  record SetDomainOption(Domain domain, Domain.Option option, boolean isOn) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      Json body = Json.of(option.field, isOn);
      return server.send("PATCH", "domains/" + domain.apiName(), body).isAccepted();
    }

    @Override
    public boolean apply(Model model) {
      if (domain == Domain.DEFAULT && option == Domain.Option.USE_DEFAULT_LINKS) {
        return !isOn;
      }
      model.set(domain, option, isOn);
      return true;
    }

    @Override
    public String toString() {
      return "set %s=%s on %s".formatted(option.field, isOn, domain.host);
    }
  }

  record Restart() implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      server.restart();
      return true;
    }

    @Override
    public boolean apply(Model model) {
      return true;
    }

    @Override
    public String toString() {
      return "restart the server";
    }
  }

  record BackUp() implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      server.backUp();
      return true;
    }

    @Override
    public boolean apply(Model model) {
      model.backup = model.snapshot();
      return true;
    }

    @Override
    public String toString() {
      return "make a backup";
    }
  }

  /**
   * Restarts the server with the latest backup as its data directory. Afterwards, there is no
   * backup until a new one is taken.
   */
  record RestoreEverything() implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      if (model.backup == null) {
        return false;
      }
      server.restartOnBackup();
      return true;
    }

    @Override
    public boolean apply(Model model) {
      if (model.backup == null) {
        return false;
      }
      model.restore(model.backup);
      model.backup = null;
      // Backups leave out the salt that assigns visitors to the targets of an A/B test, so visitors
      // may now get the other target.
      model.links.forEach(link -> link.sides.clear());
      return true;
    }

    @Override
    public String toString() {
      return "restart the server on the backup";
    }
  }
}
