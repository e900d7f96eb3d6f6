package gotourl.sequence;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The expected response to a request for a short URL.
 *
 * @param link the link that redirects the request, or empty if the response is 404
 * @param needsSignIn whether a visitor who is not signed in gets status 401 instead
 */
record Visit(Optional<ModelLink> link, boolean needsSignIn) {
  static Visit of(Model model, Url url) {
    boolean isDomainPrivate = model.isPrivate(url.domain());
    Optional<ModelLink> reached = resolve(model, url).flatMap(code -> reachedBy(model, code));
    return new Visit(
        reached.filter(Visit::isActive).filter(link -> !link.isUsedUp()),
        isDomainPrivate || reached.filter(model::isPrivate).isPresent());
  }

  /** Returns the link that a URL belongs to, even if it does not redirect at the moment. */
  static Optional<ModelLink> holder(Model model, Url url) {
    return resolve(model, url)
        .flatMap(code -> model.find(code).filter(link -> !link.isTrashed(code)));
  }

  private static boolean isActive(ModelLink link) {
    return link.content().isEnabled() && !link.isTrashed();
  }

  private static Optional<ModelLink> reachedBy(Model model, Url code) {
    return model.find(code).filter(link -> link.isReachedBy(code));
  }

  /**
   * Finds the stored code that a requested URL resolves to. An exact match takes precedence over a
   * similar spelling. Within each kind of match, the requested domain takes precedence over the
   * default domain.
   */
  private static Optional<Url> resolve(Model model, Url url) {
    Url onDefault = url.on(Domain.DEFAULT);
    Predicate<Url> isBorrowed =
        code ->
            model.has(url.domain(), Domain.Option.USE_DEFAULT_LINKS)
                && !model.isPrivate(Domain.DEFAULT)
                && reachedBy(model, code).filter(model::isPrivate).isEmpty();
    return exact(model, url)
        .or(() -> exact(model, onDefault).filter(isBorrowed))
        .or(() -> similar(model, url))
        .or(() -> similar(model, onDefault).filter(isBorrowed));
  }

  /**
   * Finds the code that matches a URL exactly, unless its import was undone. A code that a user has
   * disabled or trashed stays closed, even if its link was undone.
   */
  private static Optional<Url> exact(Model model, Url url) {
    return Optional.of(url.stored())
        .filter(code ->
            model
                .find(code)
                .filter(link -> !link.isUndone(code) || link.isClosed(code))
                .isPresent());
  }

  /**
   * Finds a code that differs from the requested code at most in case or in ignored separators. The
   * result is empty if the best matches belong to different links.
   */
  static Optional<Url> similar(Model model, Url url) {
    List<Url> spellings =
        model
            .urls()
            .filter(code -> model.areSimilar(code, url) && exact(model, code).isPresent())
            .toList();
    spellings = prefer(spellings, code -> !model.find(code).orElseThrow().isTrashed(code));
    spellings = prefer(spellings, code -> code.inLowercase().equals(url.inLowercase()));
    return spellings.stream().map(model::current).distinct().count() == 1
        ? prefer(spellings, code -> reachedBy(model, code).isPresent()).stream().findFirst()
        : Optional.empty();
  }

  /** Returns the codes that pass a test, or all of them if none does. */
  private static List<Url> prefer(List<Url> codes, Predicate<Url> test) {
    return codes.stream().anyMatch(test) ? codes.stream().filter(test).toList() : codes;
  }
}
