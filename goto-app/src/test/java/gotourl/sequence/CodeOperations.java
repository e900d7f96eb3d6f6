package gotourl.sequence;

import gotourl.sequence.LinkOperations.Edit;
import gotourl.sequence.ModelLink.OtherCode;
import java.util.ArrayList;
import java.util.List;

/** The operations that change which codes a link has, and which of them redirect. */
final class CodeOperations {
  private CodeOperations() {}

  /**
   * Renames a link or moves it to another domain. The request must address the link by its current
   * code, not by an alias or a previous code.
   */
  record ChangeCode(Url url, Url to, boolean redirectsOldCode) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      Json body = Json.of("shortCode", to.code()).with("redirectOldCode", redirectsOldCode);
      return server.patch(url, isMove() ? body.with("newDomain", to.domain().apiName()) : body);
    }

    @Override
    public boolean apply(Model model) {
      ModelLink link = model.find(url).orElse(null);
      if (link == null) {
        return false;
      }
      Url wanted = to.stored();
      if (wanted.equals(url.stored()) || wanted.equals(link.url)) {
        // The server accepts the request without changing anything, because the link already has
        // the wanted code.
        return true;
      }
      if (!link.url.equals(url.stored()) || link.isTrashed() || !mayClaim(model, link, wanted)) {
        return false;
      }
      if (isMove() && model.withExternalId(to.domain(), link.content().externalId()).isPresent()) {
        return false;
      }
      boolean leavesPrivateDomain = model.isPrivate(url.domain()) && !model.isPrivate(to.domain());
      link.addVersion(leavesPrivateDomain ? link.content().withPrivate(true) : link.content());
      link.otherCodes.remove(wanted);
      link.saveCode(link.url, OtherCode.previous(redirectsOldCode));
      link.url = wanted;
      if (isMove()) {
        link.otherCodes.replaceAll((_, code) -> code.asPrevious());
      }
      link.saveCodesAgain();
      return true;
    }

    private boolean isMove() {
      return to.domain() != url.domain();
    }

    @Override
    public String toString() {
      return "%s %s to %s%s"
          .formatted(
              isMove() ? "move" : "rename",
              url,
              to,
              redirectsOldCode ? "" : ", and turn off the old code");
    }
  }

  /** Adds an alias to a link, or removes the alias if the link already has it. */
  record ToggleAlias(Url url, String code) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      Url current = model.current(url);
      List<String> aliases = new ArrayList<>();
      model.find(url).ifPresent(link -> link.aliases().forEach(each -> aliases.add(each.code())));
      if (!aliases.remove(current.withCode(code).stored().code())) {
        aliases.add(code);
      }
      return server.patch(current, Json.of("aliases", aliases));
    }

    @Override
    public boolean apply(Model model) {
      ModelLink link = model.find(url).orElse(null);
      if (link == null || link.isTrashed()) {
        return false;
      }
      Url alias = link.url.withCode(code).stored();
      if (link.aliases().contains(alias)) {
        model.deletions.remember(link, alias);
        link.otherCodes.remove(alias);
      } else if (!link.has(alias) && mayClaim(model, link, alias)) {
        link.saveCode(alias, OtherCode.ALIAS);
      } else {
        return false;
      }
      link.saveAgain();
      return true;
    }

    @Override
    public String toString() {
      return "add or remove the alias %s of the link of %s".formatted(code, url);
    }
  }

  /**
   * Enables or disables a link. If the URL uses an alias or a previous code, only that code is
   * enabled or disabled.
   */
  record SetEnabled(Url url, boolean isEnabled) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return server.patch(url, Json.of("enabled", isEnabled));
    }

    @Override
    public boolean apply(Model model) {
      ModelLink link = model.find(url).orElse(null);
      OtherCode other = link == null ? null : link.otherCodes.get(url.stored());
      if (link == null || other == null) {
        return new Edit(url, Change.enabled(isEnabled)).apply(model);
      }
      if (other.trash().isTrashed()) {
        return other.isEnabled() == isEnabled;
      }
      link.saveCode(url.stored(), other.withEnabled(isEnabled));
      return true;
    }

    @Override
    public String toString() {
      return (isEnabled ? "enable " : "disable ") + url;
    }
  }

  /**
   * Makes a link private. An alias or a previous code has no privacy setting of its own, so the
   * server must refuse its URL, unless that code already shows the link as private.
   */
  record MakePrivate(Url url) implements Operation {
    @Override
    public boolean send(Server server, Model model) {
      return server.patch(url, Json.of("private", true));
    }

    @Override
    public boolean apply(Model model) {
      Url current = model.current(url);
      if (current.equals(url.stored())) {
        return new Edit(url, Change.privacy(true)).apply(model);
      }
      return model
          .find(url)
          .filter(link ->
              current.domain() == url.domain() ? link.content().isPrivate() : model.isPrivate(link))
          .isPresent();
    }

    @Override
    public String toString() {
      return "make " + url + " private";
    }
  }

  private static boolean mayClaim(Model model, ModelLink link, Url code) {
    return link.has(code) || (model.isAvailable(code, link) && link.hasRoomForCode());
  }
}
