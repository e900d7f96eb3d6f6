package gotourl.sequence;

import gotourl.sequence.ModelLink.OtherCode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The operations that create, edit, delete, visit or share one link. */
final class LinkOperations {
  private LinkOperations() {}

  record Create(Url url, String target, List<Change> changes, List<String> aliases)
      implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      Json body =
          Json.of("shortCode", url.code())
              .with("domain", url.domain().apiName())
              .with("longUrl", target)
              .with("aliases", aliases);
      for (Change change : changes) {
        body = body.with(change.field(), change.value());
      }
      return server.send("POST", "links", body).isAccepted();
    }

    @Override
    public boolean apply(Model model) {
      List<Url> others = aliases.stream().map(code -> url.withCode(code).stored()).toList();
      if (others.contains(url.stored())
          || Stream.concat(Stream.of(url), others.stream())
              .anyMatch(code -> !model.isAvailable(code, null))) {
        return false;
      }
      Content content = Content.to(target);
      for (Change change : changes) {
        content = change.effect().apply(content);
      }
      // No two targets are equal, so this is never a repetition of the request that took the ID.
      if (model.withExternalId(url.domain(), content.externalId()).isPresent()) {
        return false;
      }
      ModelLink link = model.create(url, content);
      others.forEach(alias -> link.saveCode(alias, OtherCode.ALIAS));
      return true;
    }

    @Override
    public String toString() {
      return "create %s to %s%s%s"
          .formatted(
              url,
              target,
              changes.isEmpty() ? "" : " with " + changes,
              aliases.isEmpty() ? "" : " and the aliases " + aliases);
    }
  }

  /**
   * Creates a link as the user of {@link Domain#SHOP}, who must not take over a hidden link's URL.
   */
  record CreateAsLimitedUser(String code, String target) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      Json body =
          Json.of("shortCode", code).with("domain", Domain.SHOP.host).with("longUrl", target);
      return server.postAsLimitedUser("links", body).isAccepted();
    }

    @Override
    public boolean apply(Model model) {
      Create create = new Create(new Url(Domain.SHOP, code), target, List.of(), List.of());
      Model after = model.snapshot();
      return create.apply(after) && keepsHiddenUrls(model, after) && create.apply(model);
    }

    private boolean keepsHiddenUrls(Model before, Model after) {
      Url shouted = new Url(Domain.SHOP, code.toUpperCase(Locale.ROOT));
      return Stream.concat(Generator.URLS.stream(), Stream.of(shouted))
          .allMatch(url ->
              Visit.holder(before, url)
                  .filter(link -> link.url.domain() != Domain.SHOP)
                  .map(hidden ->
                      Visit.holder(after, url)
                          .filter(link -> link.url.equals(hidden.url))
                          .isPresent())
                  .orElse(true));
    }

    @Override
    public String toString() {
      return "create %s to %s as the limited user".formatted(new Url(Domain.SHOP, code), target);
    }
  }

  /** Edits the link with this short URL. The request always uses the link's current code. */
  record Edit(Url url, Change change) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return server.patch(model.current(url), Json.of(change.field(), change.value()));
    }

    @Override
    public boolean apply(Model model) {
      ModelLink link = model.find(url).orElse(null);
      if (link == null) {
        return false;
      }
      Content edited = change.effect().apply(link.content());
      if (link.isTrashed()) {
        return edited.equals(link.content());
      }
      model.save(link, edited);
      return true;
    }

    @Override
    public String toString() {
      return "edit the link of " + url + ": " + change;
    }
  }

  /** Sets or clears the external ID of a link. It cannot take an ID that another link has. */
  record SetExternalId(Url url, String id) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return new Edit(url, Change.externalId(id)).send(server, model);
    }

    @Override
    public boolean apply(Model model) {
      Optional<ModelLink> holder = model.withExternalId(model.current(url).domain(), id);
      return (holder.isEmpty() || holder.equals(model.find(url)))
          && new Edit(url, Change.externalId(id)).apply(model);
    }

    @Override
    public String toString() {
      return new Edit(url, Change.externalId(id)).toString();
    }
  }

  /**
   * Moves a link to the trash or restores it. If the URL uses an alias or a previous code, only
   * that code is trashed or restored.
   */
  record SetTrashed(Url url, boolean isTrashed) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return isTrashed
          ? server.send("DELETE", url.apiPath("")).isAccepted()
          : server.send("POST", url.apiPath("/restore")).isAccepted();
    }

    @Override
    public boolean apply(Model model) {
      ModelLink link = model.find(url).orElse(null);
      if (link == null) {
        return false;
      }
      OtherCode other = link.otherCodes.get(url.stored());
      if (other == null) {
        link.save(link.content().withTrash(link.content().trash().with(isTrashed)));
      } else {
        link.saveCode(url.stored(), other.withTrash(other.trash().with(isTrashed)));
      }
      return true;
    }

    @Override
    public String toString() {
      return (isTrashed ? "trash " : "restore ") + url;
    }
  }

  /**
   * Permanently deletes a link. If the URL uses an alias or a previous code, only that code is
   * freed, and the link remains.
   */
  record Release(Url url, boolean isPurge) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      String option = isPurge ? "&purge=true" : "&release=true";
      return server.send("DELETE", url.apiPath("") + option).isAccepted();
    }

    @Override
    public boolean apply(Model model) {
      ModelLink link = model.find(url).orElse(null);
      if (link == null) {
        return false;
      }
      model.deletions.remember(link, url.stored());
      model.release(link, url.stored());
      return true;
    }

    @Override
    public String toString() {
      return (isPurge ? "purge " : "release ") + url;
    }
  }

  /**
   * Restores the version that is {@code age} versions before the current one. If the history is too
   * short, it restores the first version.
   */
  record RestoreVersion(Url url, int age) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      int version = model.find(url).map(link -> link.versionNumbers.get(index(link))).orElse(1);
      String path = model.current(url).apiPath("/history/" + version + "/restore");
      return server.send("POST", path).isAccepted();
    }

    @Override
    public boolean apply(Model model) {
      ModelLink link = model.find(url).orElse(null);
      if (link == null) {
        return false;
      }
      Content restored =
          link.history.get(index(link)).withTrash(Trash.NO).replacing(link.content());
      model.save(link, restored.withArchived(link.content().isArchived()));
      return true;
    }

    private int index(ModelLink link) {
      return Math.max(0, link.latest() - age);
    }

    @Override
    public String toString() {
      return "restore the link of %s to %d versions ago".formatted(url, age);
    }
  }

  /** Follows a URL as a visitor who is signed in. */
  record Click(Url url) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return server.click(url).status() == 302;
    }

    @Override
    public boolean apply(Model model) {
      ModelLink link = Visit.of(model, url).link().orElse(null);
      if (link == null) {
        return false;
      }
      link.clicks++;
      if (link.content().maxVisits() > 0) {
        link.visitsCounted++;
      }
      return true;
    }

    @Override
    public String toString() {
      return "click " + url;
    }
  }

  record Share(Url url) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      Json body = Json.of("shortCode", url.code()).with("domain", url.domain().apiName());
      Server.Reply reply = server.send("POST", "shares", body);
      if (reply.isAccepted()) {
        server.shareTokens.add(reply.json().text("url").replaceFirst(".*token=", ""));
      }
      return reply.isAccepted();
    }

    @Override
    public boolean apply(Model model) {
      Optional<ModelLink> shareable = model.find(url).filter(link -> !model.isPrivate(link));
      shareable.ifPresent(model::share);
      return shareable.isPresent();
    }

    @Override
    public String toString() {
      return "share the statistics of " + url;
    }
  }
}
