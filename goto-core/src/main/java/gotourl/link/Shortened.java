package gotourl.link;

import gotourl.link.code.LinkKey;

/** The outcome of creating a link: the store's result, or a validation failure. */
public sealed interface Shortened
    permits LinkStore.Added,
        Edited.TargetRefused,
        Aliases.Refused,
        Aliases.Taken,
        Shortened.CodeRefused,
        Shortened.NoFreeCode {

  record CodeRefused(LinkKey.Fault fault) implements Shortened, Edited {}

  /** No free code was found, because too many generated codes collided or none are left. */
  record NoFreeCode() implements Shortened {}
}
