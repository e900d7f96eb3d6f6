package gotourl.store.clicks.column;

import gotourl.click.Click;
import gotourl.click.ClickBuilder;
import gotourl.click.FirstClick;

/** Packs the boolean columns of a click into four bits, as journals and blocks store them. */
public final class ClickFlags {

  public static final int BITS = 4;

  static final int BOT = 1;
  static final int QR = 2;
  static final int FIRST_ON_LINK = 4;
  static final int FIRST_TODAY = 8;

  private ClickFlags() {}

  public static int of(Click click) {
    return (click.isBot() ? BOT : 0)
        | (click.isQr() ? QR : 0)
        | (click.first() != FirstClick.NO ? FIRST_ON_LINK : 0)
        | (click.first() == FirstClick.TODAY ? FIRST_TODAY : 0);
  }

  /** Sets the flags of a click from the lowest {@link #BITS} bits of a number. */
  public static ClickBuilder apply(int flags, ClickBuilder click) {
    return click
        .isBot((flags & BOT) != 0)
        .isQr((flags & QR) != 0)
        .first(FirstClick.of((flags & FIRST_ON_LINK) != 0, (flags & FIRST_TODAY) != 0));
  }
}
